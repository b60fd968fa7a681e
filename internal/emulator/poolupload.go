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

package emulator

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"slices"
	"time"
)

const (
	invalidUpload = "certificate upload is invalid"
	// maxUpload stands for a setting of the gateway.
	maxUpload = 1 << 20
)

var (
	certificateNameRule = regexp.MustCompile(`^[a-zA-Z0-9._-]{1,100}$`)
	privateKeyBlock     = regexp.MustCompile(`-----BEGIN [A-Z0-9 ]*PRIVATE KEY`)
)

// An upload is the body of a write of a certificate.
type upload struct {
	Name        string         `json:"name"`
	Certificate string         `json:"certificate"`
	Usage       string         `json:"usage,omitempty"`
	Role        string         `json:"role,omitempty"`
	Match       map[string]any `json:"match,omitempty"`
	PrivateKey  string         `json:"privateKey,omitempty"`
}

// readUpload returns the bundle of a request, or answers why it is invalid. An update takes only the
// certificate and the key from the request, and the rest from the bundle that it replaces.
func (g *Gateway) readUpload(w http.ResponseWriter, req *http.Request, replaced *Certificate) (Certificate, bool) {
	body, err := io.ReadAll(req.Body)
	if len(body) > maxUpload {
		fail(w, http.StatusRequestEntityTooLarge, "the request body is too large")
		return Certificate{}, false
	}
	var fields map[string]any
	if err := cmp.Or(err, json.Unmarshal(body, &fields)); err != nil {
		fail(w, http.StatusBadRequest, "Invalid request body: "+err.Error())
		return Certificate{}, false
	}
	r := &report{}
	u := strictly[upload](r, "", fields)
	if replaced != nil {
		u.Name, u.Usage, u.Role, u.Match = replaced.Name, replaced.Usage, replaced.Role, nil
	}
	u.Usage = cmp.Or(u.Usage, usageUpstream)
	r.uploadFields(u)
	r.uploadContent(u, g.store.now())
	c, err := describeBundle(u.Usage, u.Certificate)
	if err != nil || len(r.errs) > 0 {
		failFields(w, http.StatusBadRequest, invalidUpload, r.errs...)
		return c, false
	}
	c.ID, c.Name, c.Role, c.Match = value(replaced).ID, u.Name, u.Role, recast[*SANs](u.Match)
	c.key = u.PrivateKey
	if c.Usage == usageDownstream {
		c.Role = cmp.Or(c.Role, roleClient)
	}
	return c, true
}

func (r *report) uploadFields(u upload) {
	if !certificateNameRule.MatchString(u.Name) {
		r.add("name", "name must have 1 to 100 letters, digits, dots, underscores or hyphens")
	}
	if roles := rolesOf[u.Usage]; roles == nil {
		r.errs = append(r.errs, unknownUsage)
	} else if !slices.Contains(roles, u.Role) {
		r.add("role", "the usage %s has no role %s", u.Usage, u.Role)
	}
	if u.Match != nil && u.Role != roleRelay {
		r.add("match", "only a relay takes match")
	}
	r.sans("match", u.Match)
	if (u.Usage == usageIdentity) != (u.PrivateKey != "") {
		r.add("privateKey", "an identity needs privateKey, and no other usage takes it")
	}
}

func (r *report) uploadContent(u upload, now time.Time) {
	const field = "certificate"
	switch chain, err := parseCertificates(u.Certificate); {
	case privateKeyBlock.MatchString(u.Certificate):
		r.add(field, "certificate must not contain a private key")
	case err != nil:
		r.add(field, "Invalid certificate: %v", err)
	case u.Usage == usageUpstream:
	case now.After(shownOf(u.Usage, chain).NotAfter):
		r.add(field, "the certificate has expired")
	case u.Usage == usageDownstream && len(endsOf(chain)) != 1:
		r.add(field, "the certificates are not one chain")
	case u.Usage == usageIdentity && u.PrivateKey != "":
		r.identity(u, chain)
	}
}

func (r *report) identity(u upload, chain []*x509.Certificate) {
	for i, ca := range chain[1:] {
		if chain[i].CheckSignatureFrom(ca) != nil {
			r.add("certificate", "the chain must be ordered leaf first")
			return
		}
	}
	if _, err := tls.X509KeyPair([]byte(u.Certificate), []byte(u.PrivateKey)); err != nil {
		r.add("privateKey", "privateKey must be the unencrypted key of the leaf certificate")
	} else if hasWeakKey(chain[0]) {
		r.add("privateKey", "the key is too short")
	}
}

func hasWeakKey(c *x509.Certificate) bool {
	switch key := c.PublicKey.(type) {
	case *rsa.PublicKey:
		return key.N.BitLen() < 2048
	case *ecdsa.PublicKey:
		return key.Params().BitSize < 256
	}
	return false
}

// uploadWarnings returns the warnings that only the response to a write has.
func uploadWarnings(usage string, c *x509.Certificate, now time.Time) (warnings []warning) {
	if usage == usageDownstream && !c.IsCA {
		warnings = append(warnings, warning{"CLIENT_CA_IS_LEAF", "certificate", "the certificate is no CA, so it admits only itself"})
	}
	if usage == usageDownstream && now.Before(c.NotBefore) {
		warnings = append(warnings, warning{"CLIENT_CA_NOT_YET_VALID", "certificate", "the certificate is not valid yet"})
	}
	forClients := len(c.ExtKeyUsage) == 0 || slices.Contains(c.ExtKeyUsage, x509.ExtKeyUsageClientAuth) || slices.Contains(c.ExtKeyUsage, x509.ExtKeyUsageAny)
	if usage == usageIdentity && !forClients {
		warnings = append(warnings, warning{"IDENTITY_NO_CLIENTAUTH_EKU", "certificate", "the certificate is not issued for client authentication"})
	}
	return warnings
}
