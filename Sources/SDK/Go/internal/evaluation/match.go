package evaluation

import (
	"encoding/json"
	"fmt"
	"strings"
)

var stepEscapes = strings.NewReplacer("~", "~0", "/", "~1")

// ClausesFor returns the clauses that a context meets if its attribute has a native value. A list
// means any of its elements, and an object means all of its members.
func ClausesFor(attribute string, native any) ([]any, error) {
	e, wanted := new(Evaluator), new(collector)
	v := e.convert(native)
	if v.kind == kindObject {
		return clausesForMembers(attribute, native)
	}
	if e.compare(wanted, v); len(wanted.values) == 0 || wanted.isInvalid {
		return nil, cannotMatch(attribute)
	}
	return []any{map[string]any{"attribute": attribute, "operator": "in", "values": wanted.values}}, nil
}

func clausesForMembers(attribute string, object any) (clauses []any, err error) {
	var members map[string]json.RawMessage
	if data, err := json.Marshal(object); err != nil || json.Unmarshal(data, &members) != nil || len(members) == 0 {
		return nil, cannotMatch(attribute)
	}
	if !strings.HasPrefix(attribute, "/") {
		attribute = "/" + stepEscapes.Replace(attribute)
	}
	for name := range members {
		more, err := ClausesFor(attribute+"/"+stepEscapes.Replace(name), member(object, name))
		if err != nil {
			return nil, err
		}
		clauses = append(clauses, more...)
	}
	return clauses, nil
}

func cannotMatch(attribute string) error {
	return fmt.Errorf("no context can match '%s': give a string, a number, a Boolean or a list of them", attribute)
}

// A collector is a matcher that keeps the values that it is shown.
type collector struct {
	values    []any
	isInvalid bool
}

func (c *collector) match(_ *Evaluator, v value) verdict {
	switch {
	case v.kind == kindString:
		c.values = append(c.values, strings.Clone(v.text))
	case v.kind == kindBoolean:
		c.values = append(c.values, v.text == "true")
	case v.kind == kindNumber && isFinite(v.number):
		c.values = append(c.values, v.number)
	default:
		c.isInvalid = true
	}
	return fails
}
