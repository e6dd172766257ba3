package evaluation

import (
	"encoding/json"
	"strings"

	"bandera.example/sdk/internal/jsonread"
)

// lenientBytesMax limits the strings that are read as numbers or versions.
const lenientBytesMax = 256

// compileMatcher returns nil if the operator is unknown, or can use none of the values.
func compileMatcher(d *clauseDocument) matcher {
	switch d.Operator {
	case "in":
		return compileEquality(d)
	case "starts_with":
		return compileNeedles(d, strings.HasPrefix, false)
	case "ends_with":
		return compileNeedles(d, strings.HasSuffix, false)
	case "contains":
		return compileNeedles(d, strings.Contains, true)
	case "matches":
		return compilePatterns(d)
	case "before":
		return compileTimes(d, less)
	case "after":
		return compileTimes(d, greater)
	case "cidr":
		return compileNetworks(d)
	case "position":
		return compilePositions(d)
	}
	switch family, name, _ := strings.Cut(d.Operator, "_"); {
	case relations[name] == 0:
		return nil
	case family == "number":
		return compileNumbers(d, relations[name])
	case family == "semver":
		return compileVersions(d, relations[name])
	default:
		return nil
	}
}

// usable returns the values of a clause that parse accepts.
func usable[T any](d *clauseDocument, parse func(value) (T, bool)) []T {
	var values []T
	for _, decoded := range d.Values {
		if parsed, ok := parse(literal(decoded)); ok {
			values = append(values, parsed)
		}
	}
	return values
}

// A relation is a set of the results of a three-way comparison.
type relation uint8

const (
	less relation = 1 << iota
	equal
	greater
)

var relations = map[string]relation{
	"equal":            equal,
	"less":             less,
	"less_or_equal":    less | equal,
	"greater":          greater,
	"greater_or_equal": greater | equal,
}

func order[T int | int64 | float64 | string](a, b T) relation {
	switch {
	case a < b:
		return less
	case a > b:
		return greater
	default:
		return equal
	}
}

func anyBound[T int64 | float64](r relation, subject T, bounds []T) verdict {
	for _, bound := range bounds {
		if order(subject, bound)&r != 0 {
			return holds
		}
	}
	return fails
}

type numbers struct {
	relation  relation
	bounds    []float64
	isLenient bool
}

func compileNumbers(d *clauseDocument, r relation) matcher {
	if bounds := usable(d, numberOf); bounds != nil {
		return &numbers{r, bounds, d.Lenient}
	}
	return nil
}

func (m *numbers) match(_ *Evaluator, v value) verdict {
	number, ok := numberOf(v)
	if !ok && m.isLenient && v.kind == kindString && len(v.text) <= lenientBytesMax {
		number, ok = parseDecimal(v.text)
	}
	if !ok {
		return undecided
	}
	return anyBound(m.relation, number, m.bounds)
}

// positions is the operator position.
type positions []positionRange

type positionRange struct {
	hashing  hashing
	from, to uint32
}

func compilePositions(d *clauseDocument) matcher {
	var ranges positions
	for _, decoded := range d.Values {
		source, _ := json.Marshal(decoded) // It came from JSON.
		r := jsonread.New(source)
		document := readPosition(r)
		if r.Err() != nil {
			continue
		}
		hashing, from, to := compileHashing(document.Hashing), document.From, document.To
		if hashing.position != nil && 0 <= from && from <= 100 && 0 <= to && to <= 100 {
			ranges = append(ranges, positionRange{hashing, bucketsOf(from), bucketsOf(to)})
		}
	}
	if ranges == nil {
		return nil
	}
	return ranges
}

func (m positions) match(e *Evaluator, v value) verdict {
	unit, ok := e.unitOf(v)
	if !ok {
		return undecided
	}
	for i := range m {
		if bucket := m[i].hashing.bucket(e, unit); m[i].from <= bucket && bucket < m[i].to {
			return holds
		}
	}
	return fails
}
