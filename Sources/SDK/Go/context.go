package bandera

import (
	"context"

	"bandera.example/sdk/internal/evaluation"
)

// An EvaluationContext describes the user that a flag is evaluated for. An empty field is missing.
type EvaluationContext struct {
	// TargetingKey identifies the user in rollouts, targets and overrides.
	TargetingKey string
	// Company is the ID of the user's company.
	Company string
	// Plan is the plan of the user's company.
	Plan string
	// Role is the user's role.
	Role string
	// Region is the user's region.
	Region string
	// Attributes has everything else that rules compare. It cannot set the five fields.
	//
	// A value means what its form in encoding/json means, and a [time.Time] is RFC 3339 in UTC with
	// milliseconds. The client neither copies nor changes the map, and reads it only during a call.
	Attributes map[string]any
}

// EvaluationContextOf returns the context of a JSON object, or of a flattened context of
// OpenFeature. The members targetingKey, company, plan, role and region set the fields.
func EvaluationContextOf(object map[string]any) EvaluationContext {
	return EvaluationContext(evaluation.ContextOf(object))
}

type contextKey struct{}

// NewContext returns a copy of ctx that carries a user, such as the user of a request.
func NewContext(ctx context.Context, user EvaluationContext) context.Context {
	return context.WithValue(ctx, contextKey{}, user)
}

// FromContext returns the user that ctx carries, or an empty context.
func FromContext(ctx context.Context) EvaluationContext {
	user, _ := ctx.Value(contextKey{}).(EvaluationContext)
	return user
}

// clone copies the map of attributes, but not its values.
func (c EvaluationContext) clone() EvaluationContext {
	if attributes := c.Attributes; attributes != nil {
		c.Attributes = make(map[string]any, len(attributes))
		for name, value := range attributes {
			c.Attributes[name] = value
		}
	}
	return c
}
