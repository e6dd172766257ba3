package bandera

import "encoding/json"

// Values are the results of all client-side flags for one user. They encode to JSON as a bulk
// evaluation response of OFREP, from which the browser SDKs can start.
type Values struct {
	// Revision is the cluster's revision that the results include.
	Revision uint64 `json:"-"`
	// Flags is sorted by key.
	Flags []FlagValue `json:"flags"`
}

// A FlagValue is the result of one flag. It has a value, a reason and a variant, or an error code.
type FlagValue struct {
	Key       string    `json:"key"`
	Value     any       `json:"value,omitempty"`
	Reason    Reason    `json:"reason,omitempty"`
	Variant   string    `json:"variant,omitempty"`
	ErrorCode ErrorCode `json:"errorCode,omitempty"`
}

// AllValues evaluates all flags except drafts and those that are not client-side. The evaluations
// are not counted.
func (c *Client) AllValues(user EvaluationContext) Values {
	v := c.view.Load()
	values := Values{Revision: v.revision(), Flags: []FlagValue{}}
	if v.ruleset == nil {
		return values
	}
	w := c.worker(&user)
	defer c.workers.Put(w)
	for _, flag := range v.ruleset.Flags() {
		if !flag.IsClientSide {
			continue
		}
		value := FlagValue{Key: flag.Key}
		if result := w.Evaluate(v.ruleset, flag.Key); result.Failure != nil {
			value.ErrorCode = ErrorCode(result.Failure.Code)
		} else {
			value.Value, value.Variant = deepCopy(result.Variation.Value), result.Variation.Name
			value.Reason = Reason(result.Reason.String())
		}
		values.Flags = append(values.Flags, value)
	}
	return values
}

// JSON returns the values as JSON that is safe to embed in a script element.
func (v Values) JSON() string {
	text, _ := json.Marshal(v) // The values came from JSON.
	return string(text)
}
