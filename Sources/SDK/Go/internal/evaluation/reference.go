package evaluation

import (
	"strings"
	"unicode/utf8"
)

// A field is one of the five built-in strings of a context.
type field uint8

const (
	noField field = iota
	targetingKey
	company
	plan
	role
	region
)

var fieldsByName = map[string]field{
	"targetingKey": targetingKey, "company": company, "plan": plan, "role": role, "region": region,
}

// A reference names a field, or an attribute and a path into it. The zero value is always missing.
type reference struct {
	field     field
	attribute string
	path      []string
	// readsTime saves writing and parsing the text of a time.Time, for operators that read a time.
	readsTime bool
}

var pointerEscapes = strings.NewReplacer("~1", "/", "~0", "~")

func parseReference(text string) reference {
	if text == "" {
		return reference{field: targetingKey}
	}
	var path []string
	if text[0] == '/' {
		if strings.Count(text, "~") != strings.Count(text, "~0")+strings.Count(text, "~1") {
			return reference{}
		}
		steps := strings.Split(text[1:], "/")
		for i, step := range steps {
			steps[i] = pointerEscapes.Replace(step)
		}
		text, path = steps[0], steps[1:]
	}
	switch field := fieldsByName[text]; {
	case field == noField:
		return reference{attribute: text, path: path}
	case len(path) == 0:
		return reference{field: field}
	default:
		return reference{}
	}
}

// field returns a field of the context, or "" if it is missing.
func (e *Evaluator) field(f field) string {
	var text string
	switch f {
	case targetingKey:
		text = e.Context.TargetingKey
	case company:
		text = e.Context.Company
	case plan:
		text = e.Context.Plan
	case role:
		text = e.Context.Role
	case region:
		text = e.Context.Region
	}
	if !utf8.ValidString(text) {
		e.abort(invalidUnicode)
		return ""
	}
	return text
}

func (e *Evaluator) lookUp(r *reference) value {
	if r.attribute == "" {
		if text := e.field(r.field); text != "" {
			return stringValue(text)
		}
		return value{}
	}
	e.attribute, e.readsTime = r.attribute, r.readsTime
	native := e.Context.Attributes[r.attribute]
	if e.Defaults != nil && isNil(native) {
		native = e.Defaults[r.attribute]
	}
	if len(r.path) == 0 {
		return e.convert(native)
	}
	last := len(r.path) - 1
	for _, step := range r.path[:last] {
		native = member(native, step)
	}
	return e.convertMember(native, r.path[last])
}

// ContextOf returns the context that a JSON object describes. It keeps the map as the attributes.
func ContextOf(object map[string]any) Context {
	context := Context{Attributes: object}
	context.FillFields()
	return context
}

// FillFields sets each empty field to the attribute of its name.
func (c *Context) FillFields() {
	c.fillField(&c.TargetingKey, "targetingKey")
	c.fillField(&c.Company, "company")
	c.fillField(&c.Plan, "plan")
	c.fillField(&c.Role, "role")
	c.fillField(&c.Region, "region")
}

func (c *Context) fillField(field *string, name string) {
	if *field == "" {
		*field = fieldText(c.Attributes[name])
	}
}

func fieldText(native any) string {
	if text, isString := native.(string); isString || native == nil {
		return text
	}
	e := new(Evaluator)
	text, _ := e.textOf(e.convert(native))
	if e.failure != nil {
		return "\xff" // An evaluation that reads the field must still fail.
	}
	return strings.Clone(text)
}
