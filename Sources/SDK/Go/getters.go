package bandera

import (
	"encoding/json"

	"bandera.example/sdk/internal/evaluation"
)

// IsEnabled returns the value of a Boolean flag, or false if it has none.
func (c *Client) IsEnabled(key string, user EvaluationContext) bool {
	return valueOf(c, key, user, false, asBool)
}

// BoolValue returns the value of a Boolean flag, or fallback if it has none.
func (c *Client) BoolValue(key string, user EvaluationContext, fallback bool) bool {
	return valueOf(c, key, user, fallback, asBool)
}

// StringValue returns the value of a string flag, or fallback if it has none.
func (c *Client) StringValue(key string, user EvaluationContext, fallback string) string {
	return valueOf(c, key, user, fallback, asString)
}

// IntValue returns the value of a flag if it is a whole number, or else fallback.
func (c *Client) IntValue(key string, user EvaluationContext, fallback int64) int64 {
	return valueOf(c, key, user, fallback, asInt)
}

// FloatValue returns the value of a number flag, or fallback if it has none.
func (c *Client) FloatValue(key string, user EvaluationContext, fallback float64) float64 {
	return valueOf(c, key, user, fallback, asFloat)
}

// ObjectValue returns a copy of a flag's value if it is a map[string]any or an []any, or else
// fallback. Its elements have the types of [json.Unmarshal].
func (c *Client) ObjectValue(key string, user EvaluationContext, fallback any) any {
	return valueOf(c, key, user, fallback, asObject)
}

// BoolDetails is like [Client.BoolValue], and also returns the variant and the reason.
func (c *Client) BoolDetails(key string, user EvaluationContext, fallback bool) Details[bool] {
	return detailsOf(c, key, user, fallback, asBool)
}

// StringDetails is like [Client.StringValue], and also returns the variant and the reason.
func (c *Client) StringDetails(key string, user EvaluationContext, fallback string) Details[string] {
	return detailsOf(c, key, user, fallback, asString)
}

// IntDetails is like [Client.IntValue], and also returns the variant and the reason.
func (c *Client) IntDetails(key string, user EvaluationContext, fallback int64) Details[int64] {
	return detailsOf(c, key, user, fallback, asInt)
}

// FloatDetails is like [Client.FloatValue], and also returns the variant and the reason.
func (c *Client) FloatDetails(key string, user EvaluationContext, fallback float64) Details[float64] {
	return detailsOf(c, key, user, fallback, asFloat)
}

// ObjectDetails is like [Client.ObjectValue], and also returns the variant and the reason.
func (c *Client) ObjectDetails(key string, user EvaluationContext, fallback any) Details[any] {
	return detailsOf(c, key, user, fallback, asObject)
}

// Details evaluates a flag of any type. The value has one of the types of [json.Unmarshal].
func (c *Client) Details(key string, user EvaluationContext, fallback any) Details[any] {
	return detailsOf(c, key, user, fallback, asAny)
}

// Decode stores the value of a flag in a T, such as a struct, as [json.Unmarshal] does. If there is
// no value, or it does not fit, the details have fallback.
func Decode[T any](c *Client, key string, user EvaluationContext, fallback T) Details[T] {
	return detailsOf(c, key, user, fallback, func(value any) (decoded T, ok bool) {
		text, err := json.Marshal(value)
		ok = err == nil && json.Unmarshal(text, &decoded) == nil
		return decoded, ok
	})
}

// A converter returns the value of a variation as a T, if it is one.
type converter[T any] func(any) (T, bool)

// valueOf and detailsOf take user by value: in other packages, a pointer to it would escape through
// the generic call of an inlined getter.
func valueOf[T any](c *Client, key string, user EvaluationContext, fallback T, convert converter[T]) T {
	if result, _, read := c.evaluate(key, &user); result.Variation != nil {
		if value, ok := convert(result.Variation.Value); ok {
			return value
		}
		c.noteMismatch(key, user.request, read)
	}
	return fallback
}

func detailsOf[T any](c *Client, key string, user EvaluationContext, fallback T, convert converter[T]) Details[T] {
	result, v, read := c.evaluate(key, &user)
	details := newDetails(key, result, v, fallback, convert)
	if details.ErrorCode == ErrTypeMismatch {
		c.noteMismatch(key, user.request, read)
	}
	return details
}

func asBool(value any) (bool, bool) {
	b, ok := value.(bool)
	return b, ok
}

func asString(value any) (string, bool) {
	text, ok := value.(string)
	return text, ok
}

func asFloat(value any) (float64, bool) {
	number, ok := value.(float64)
	return number, ok
}

func asInt(value any) (int64, bool) {
	if number, ok := value.(float64); ok {
		return evaluation.Int64(number)
	}
	return 0, false
}

func asObject(value any) (any, bool) {
	switch value.(type) {
	case map[string]any, []any:
		return deepCopy(value), true
	default:
		return nil, false
	}
}

func asAny(value any) (any, bool) { return deepCopy(value), true }

// deepCopy keeps callers from changing a value that all evaluations share.
func deepCopy(value any) any {
	switch original := value.(type) {
	case map[string]any:
		object := make(map[string]any, len(original))
		for name, member := range original {
			object[name] = deepCopy(member)
		}
		return object
	case []any:
		list := make([]any, len(original))
		for i, element := range original {
			list[i] = deepCopy(element)
		}
		return list
	default:
		return value
	}
}
