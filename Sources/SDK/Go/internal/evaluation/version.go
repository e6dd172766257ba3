package evaluation

import "strings"

const versionBytesMax = 256

// A version is a semantic version. Its numbers stay digits, because they can have any size.
type version struct {
	core       [3]string
	prerelease string
}

// versions is one of the operators semver_….
type versions struct {
	relation  relation
	bounds    []version
	isLenient bool
}

func compileVersions(d *clauseDocument, r relation) matcher {
	m := &versions{relation: r, isLenient: d.Lenient}
	// Each bound needs an evaluator of its own to borrow from.
	m.bounds = usable(d, func(v value) (version, bool) { return m.read(new(Evaluator), v) })
	if m.bounds == nil {
		return nil
	}
	return m
}

func (m *versions) read(e *Evaluator, v value) (version, bool) {
	text, ok := textOptions{isLenient: m.isLenient}.read(e, v)
	if !ok {
		return version{}, false
	}
	return parseVersion(text, m.isLenient)
}

func (m *versions) match(e *Evaluator, v value) verdict {
	subject, ok := m.read(e, v)
	if !ok {
		return undecided
	}
	for i := range m.bounds {
		if subject.order(&m.bounds[i])&m.relation != 0 {
			return holds
		}
	}
	return fails
}

// parseVersion reads SemVer 2.0. A lenient version can start with v, and omit its last numbers.
func parseVersion(text string, isLenient bool) (v version, ok bool) {
	if len(text) > versionBytesMax {
		return v, false
	}
	if isLenient && text != "" && (text[0] == 'v' || text[0] == 'V') {
		text = text[1:]
	}
	for i := range v.core {
		switch {
		case i == 0:
			v.core[i], text = cutDigits(text)
		case strings.HasPrefix(text, "."):
			v.core[i], text = cutDigits(text[1:])
		case isLenient:
			v.core[i] = "0"
		}
		if v.core[i] == "" || hasLeadingZero(v.core[i]) {
			return v, false
		}
	}
	text, build, hasBuild := strings.Cut(text, "+")
	if hasBuild && !areIdentifiers(build, true) {
		return v, false
	}
	if text == "" {
		return v, true
	}
	v.prerelease = text[1:]
	return v, text[0] == '-' && areIdentifiers(v.prerelease, false)
}

func areIdentifiers(text string, allowsLeadingZeros bool) bool {
	for more := true; more; {
		var identifier string
		identifier, text, more = strings.Cut(text, ".")
		if identifier == "" || !allowsLeadingZeros && isDigits(identifier) && hasLeadingZero(identifier) {
			return false
		}
		for _, r := range identifier {
			if r != '-' && !isAlphanumeric(r) {
				return false
			}
		}
	}
	return true
}

func hasLeadingZero(digits string) bool { return len(digits) > 1 && digits[0] == '0' }

func isAlphanumeric(r rune) bool {
	return '0' <= r && r <= '9' || 'A' <= r && r <= 'Z' || 'a' <= r && r <= 'z'
}

// order compares by precedence.
func (v *version) order(other *version) relation {
	for i := range v.core {
		if r := orderDigits(v.core[i], other.core[i]); r != equal {
			return r
		}
	}
	a, b := v.prerelease, other.prerelease
	if a == "" || b == "" { // A release follows its prereleases.
		return order(len(b), len(a))
	}
	for a != "" && b != "" {
		var first, second string
		first, a, _ = strings.Cut(a, ".")
		second, b, _ = strings.Cut(b, ".")
		if r := orderIdentifiers(first, second); r != equal {
			return r
		}
	}
	return order(len(a), len(b))
}

func orderIdentifiers(a, b string) relation {
	switch {
	case isDigits(a) && isDigits(b):
		return orderDigits(a, b)
	case isDigits(a):
		return less
	case isDigits(b):
		return greater
	default:
		return order(a, b)
	}
}

func orderDigits(a, b string) relation {
	if len(a) != len(b) {
		return order(len(a), len(b))
	}
	return order(a, b)
}
