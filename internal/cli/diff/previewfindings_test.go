/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package diff

import "testing"

// contract: G1
func TestPrecedence(t *testing.T) {
	type doubt = struct{ write, problem bool }
	variable := []string{"a value is unknown"}
	for name, tc := range map[string]struct {
		findings
		want Action
	}{
		"ErrorBeforeAll":           {findings{failed: true, suspends: true, problem: Refused, noEffect: true, write: Update}, Unknown},
		"SuspensionBeforeProblem":  {findings{suspends: true, problem: Refused, doubt: doubt{write: true}}, Suspend},
		"ProblemBeforeWithdrawal":  {findings{problem: Conflict, noEffect: true}, Conflict},
		"ProblemBeforeDoubt":       {findings{problem: Refused, doubt: doubt{write: true}}, Refused},
		"ProblemBesideVariable":    {findings{problem: Refused, write: Unchanged, unknownValues: variable}, Refused},
		"DoubtedProblem":           {findings{problem: Conflict, write: Create, doubt: doubt{write: true, problem: true}}, Unknown},
		"DoubtedWaitOfDeletion":    {findings{problem: Refused, write: Delete, doubt: doubt{problem: true}}, Delete},
		"WithdrawalBeforeDoubt":    {findings{noEffect: true, problem: Conflict, doubt: doubt{write: true, problem: true}}, Refused},
		"WithdrawalBesideVariable": {findings{noEffect: true, write: Unchanged, unknownValues: variable}, Refused},
		"DoubtedWrite":             {findings{write: Create, doubt: doubt{write: true}}, Unknown},
		"OnlyVariable":             {findings{write: Unchanged, resumes: true, unknownValues: variable}, Unknown},
		"WriteBesideVariable":      {findings{write: Update, unknownValues: variable}, Update},
		"OnlyResumes":              {findings{write: Unchanged, resumes: true}, Update},
		"CreateResumes":            {findings{write: Create, resumes: true}, Create},
		"Unchanged":                {findings{write: Unchanged}, Unchanged},
	} {
		if got := tc.conclude().Action; got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

func TestDoubtedProblemHasNoReason(t *testing.T) {
	for _, doubted := range []bool{false, true} {
		f := findings{write: Update, reason: "PlanMissing", partlyRefused: true}
		f.doubt.problem = doubted
		r := f.conclude()
		if fails := newReport([]Result{r}).has([]Action{Refused}); r.Action != Update || (r.Reason == "") != doubted || fails == doubted {
			t.Errorf("doubted: %t gives %+v", doubted, r)
		}
	}
}
