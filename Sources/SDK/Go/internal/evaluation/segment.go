package evaluation

import "bandera.example/sdk/internal/jsonread"

// A Segment is a compiled segment. It is immutable.
type Segment struct {
	Definition

	attribute          reference
	included, excluded unitSet
	rules              [][]clause
}

// ParseSegment compiles the JSON of a segment. The segment keeps source.
func ParseSegment(source []byte) (*Segment, error) {
	r := jsonread.New(source)
	d := readSegment(r)
	if err := finish(r, "segment", d.Key, d.Level); err != nil {
		return nil, err
	}
	segment := &Segment{
		Definition: Definition{Key: d.Key, Level: d.Level, Source: source},
		attribute:  parseReference(d.Attribute),
		included:   unitSetOf(d.Included),
		excluded:   unitSetOf(d.Excluded),
	}
	for _, rule := range d.Rules {
		segment.rules = append(segment.rules, segment.compileClauses(rule.Clauses))
	}
	return segment, nil
}

func (e *Evaluator) anySegment(keys []string, depth int) verdict {
	if depth >= segmentDepthMax {
		return unknown
	}
	result := undecided
	for i := 0; i < len(keys) && result != holds; i++ {
		if !e.spend(1) {
			return unknown
		}
		result = result.or(e.inSegment(e.ruleset.segments.get(keys[i]), depth+1))
	}
	return result
}

func (e *Evaluator) inSegment(s *Segment, depth int) verdict {
	if s == nil {
		return unknown
	}
	if s.Level > Level {
		e.abort(laterLevel)
		return unknown
	}
	if len(s.included) > 0 || len(s.excluded) > 0 {
		unit := e.lookUp(&s.attribute)
		if s.excluded.contains(e, unit) {
			return fails
		}
		if s.included.contains(e, unit) {
			return holds
		}
	}
	result := fails
	for i := 0; i < len(s.rules) && result != holds; i++ {
		result = result.or(e.checkSegmentRule(s.rules[i], depth))
	}
	return result
}

func (e *Evaluator) checkSegmentRule(clauses []clause, depth int) verdict {
	result := holds
	for i := range clauses {
		switch c := &clauses[i]; e.check(c, depth) {
		case c.met:
		case unknown:
			result = unknown
		default:
			return fails
		}
	}
	return result
}
