package evaluation

// A verdict is the result of a comparison. "Any of" several verdicts is the greatest.
type verdict uint8

const (
	undecided verdict = iota // There is nothing to compare.
	fails
	unknown // A limit was reached.
	holds
)

func verdictOf(isTrue bool) verdict {
	if isTrue {
		return holds
	}
	return fails
}

func (v verdict) or(other verdict) verdict {
	if other > v {
		return other
	}
	return v
}

// A matcher compares one value with the values of a clause. It does not look into lists.
type matcher interface {
	match(e *Evaluator, v value) verdict
}

// A clause has a matcher or segments, or tests for existence. Otherwise it is unknown.
type clause struct {
	attribute reference
	matcher   matcher
	segments  []string
	isExists  bool
	met       verdict // The verdict that meets the clause.
}

func (d *Definition) compileClauses(documents []clauseDocument) []clause {
	clauses := make([]clause, len(documents))
	for i := range documents {
		document, c := &documents[i], &clauses[i]
		c.attribute, c.met = parseReference(document.Attribute), verdictOf(!document.Negate)
		c.attribute.readsTime = document.Operator == "before" || document.Operator == "after"
		d.lacksProgram = d.lacksProgram || document.lacksProgram()
		switch document.Operator {
		case "exists":
			c.isExists = true
		case "segment":
			c.segments = textsOf(document.Values)
			for _, key := range c.segments {
				d.dependencies = append(d.dependencies, name{key: key, isSegment: true})
			}
		default:
			c.matcher = compileMatcher(document)
		}
	}
	return clauses
}

// meetsAll reports whether the context meets all clauses of a flag's rule.
func (e *Evaluator) meetsAll(clauses []clause) bool {
	for i := range clauses {
		if c := &clauses[i]; e.check(c, 0) != c.met {
			return false
		}
	}
	return true
}

func (e *Evaluator) check(c *clause, depth int) verdict {
	switch {
	case c.matcher != nil:
		return e.compare(c.matcher, e.lookUp(&c.attribute))
	case c.segments != nil:
		return e.anySegment(c.segments, depth)
	case c.isExists:
		return verdictOf(e.lookUp(&c.attribute).kind != kindMissing)
	default:
		return unknown
	}
}

func (e *Evaluator) compare(m matcher, v value) verdict {
	if v.kind == kindList {
		return e.anyElement(m)
	}
	if v.kind == kindObject {
		e.Unreadable = e.attribute
	}
	return m.match(e, v)
}
