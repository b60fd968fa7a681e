description: Length of the period, from 1s to 8784h, in one unit, for example 24h, or 720h for 30 days.
type: string
maxLength: 16
x-kubernetes-validations:
- rule: self.matches('^[1-9][0-9]{0,5}[smh]$') && duration(self) <= duration('8784h')
  message: per must be a period from 1s to 8784h in one of the units s, m and h, for example 24h, or 720h for 30 days
