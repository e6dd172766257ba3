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
	// Attributes has everything else that rules compare. Its members targetingKey, company, plan, role
	// and region apply if that field is empty.
	//
	// A value means what its form in encoding/json means, and a [time.Time] is RFC 3339 in UTC with
	// milliseconds. The client neither copies nor changes the map, and reads it only during a call.
	Attributes map[string]any

	request *request // Notes the evaluations for a [Middleware].
}

// EvaluationContextOf returns the context of a JSON object, or of a flattened context of
// OpenFeature. The members targetingKey, company, plan, role and region set the fields.
func EvaluationContextOf(object map[string]any) EvaluationContext {
	return publicContext(evaluation.ContextOf(object))
}

func publicContext(c evaluation.Context) EvaluationContext {
	return EvaluationContext{c.TargetingKey, c.Company, c.Plan, c.Role, c.Region, c.Attributes, nil}
}

// withFields returns a copy whose empty fields have the attributes of their names.
func (c EvaluationContext) withFields() EvaluationContext {
	fields := evaluation.Context{
		TargetingKey: c.TargetingKey, Company: c.Company, Plan: c.Plan, Role: c.Role, Region: c.Region, Attributes: c.Attributes,
	}
	fields.FillFields()
	filled := publicContext(fields)
	filled.request = c.request
	return filled
}

type contextKey struct{}

// NewContext returns a copy of ctx that carries a user, such as the user of a request.
func NewContext(ctx context.Context, user EvaluationContext) context.Context {
	user.request = FromContext(ctx).request
	return context.WithValue(ctx, contextKey{}, user)
}

// FromContext returns the user that ctx carries, or an empty context. Within a [Middleware],
// evaluations with the result, or with a changed copy, count for the request.
func FromContext(ctx context.Context) EvaluationContext {
	user, _ := ctx.Value(contextKey{}).(EvaluationContext)
	return user
}

// In returns a copy of c whose evaluations count for the request of ctx. If c has no targeting key,
// the user of ctx fills its gaps.
func (c EvaluationContext) In(ctx context.Context) EvaluationContext {
	user := FromContext(ctx)
	if c = c.withFields(); c.TargetingKey == "" {
		user = user.withFields()
		c.TargetingKey = user.TargetingKey
		fill(&c.Company, user.Company)
		fill(&c.Plan, user.Plan)
		fill(&c.Role, user.Role)
		fill(&c.Region, user.Region)
		if own := c.Attributes; len(own) == 0 {
			c.Attributes = user.Attributes
		} else if len(user.Attributes) > 0 {
			c.Attributes = user.clone().Attributes
			for name, value := range own {
				c.Attributes[name] = value
			}
		}
	}
	c.request = user.request
	return c
}

// clone copies the map of attributes, but not its values. The copy belongs to no request.
func (c EvaluationContext) clone() EvaluationContext {
	c.request = nil
	if attributes := c.Attributes; attributes != nil {
		c.Attributes = make(map[string]any, len(attributes))
		for name, value := range attributes {
			c.Attributes[name] = value
		}
	}
	return c
}
