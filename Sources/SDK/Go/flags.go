package bandera

import "context"

// A BoolFlag declares the key and the default of a Boolean flag.
// The command 'bandera flag types --language go' declares such values for all flags.
type BoolFlag struct {
	Key     string
	Default bool
}

// Value calls [Client.BoolValue].
func (f BoolFlag) Value(c *Client, user EvaluationContext) bool {
	return c.BoolValue(f.Key, user, f.Default)
}

// ValueContext calls [Client.BoolValueContext].
func (f BoolFlag) ValueContext(ctx context.Context, c *Client) bool {
	return c.BoolValueContext(ctx, f.Key, f.Default)
}

// Details calls [Client.BoolDetails].
func (f BoolFlag) Details(c *Client, user EvaluationContext) Details[bool] {
	return c.BoolDetails(f.Key, user, f.Default)
}

// A StringFlag declares the key and the default of a string flag.
type StringFlag struct {
	Key     string
	Default string
}

// Value calls [Client.StringValue].
func (f StringFlag) Value(c *Client, user EvaluationContext) string {
	return c.StringValue(f.Key, user, f.Default)
}

// ValueContext calls [Client.StringValueContext].
func (f StringFlag) ValueContext(ctx context.Context, c *Client) string {
	return c.StringValueContext(ctx, f.Key, f.Default)
}

// Details calls [Client.StringDetails].
func (f StringFlag) Details(c *Client, user EvaluationContext) Details[string] {
	return c.StringDetails(f.Key, user, f.Default)
}

// An IntFlag declares the key and the default of a flag with whole numbers.
type IntFlag struct {
	Key     string
	Default int64
}

// Value calls [Client.IntValue].
func (f IntFlag) Value(c *Client, user EvaluationContext) int64 {
	return c.IntValue(f.Key, user, f.Default)
}

// ValueContext calls [Client.IntValueContext].
func (f IntFlag) ValueContext(ctx context.Context, c *Client) int64 {
	return c.IntValueContext(ctx, f.Key, f.Default)
}

// Details calls [Client.IntDetails].
func (f IntFlag) Details(c *Client, user EvaluationContext) Details[int64] {
	return c.IntDetails(f.Key, user, f.Default)
}

// A FloatFlag declares the key and the default of a number flag.
type FloatFlag struct {
	Key     string
	Default float64
}

// Value calls [Client.FloatValue].
func (f FloatFlag) Value(c *Client, user EvaluationContext) float64 {
	return c.FloatValue(f.Key, user, f.Default)
}

// ValueContext calls [Client.FloatValueContext].
func (f FloatFlag) ValueContext(ctx context.Context, c *Client) float64 {
	return c.FloatValueContext(ctx, f.Key, f.Default)
}

// Details calls [Client.FloatDetails].
func (f FloatFlag) Details(c *Client, user EvaluationContext) Details[float64] {
	return c.FloatDetails(f.Key, user, f.Default)
}

// An ObjectFlag declares the key and the default of a flag with objects or lists.
type ObjectFlag struct {
	Key     string
	Default any
}

// Value calls [Client.ObjectValue].
func (f ObjectFlag) Value(c *Client, user EvaluationContext) any {
	return c.ObjectValue(f.Key, user, f.Default)
}

// ValueContext calls [Client.ObjectValueContext].
func (f ObjectFlag) ValueContext(ctx context.Context, c *Client) any {
	return c.ObjectValueContext(ctx, f.Key, f.Default)
}

// Details calls [Client.ObjectDetails].
func (f ObjectFlag) Details(c *Client, user EvaluationContext) Details[any] {
	return c.ObjectDetails(f.Key, user, f.Default)
}
