package bandera

import "context"

// IsEnabledContext calls [Client.IsEnabled] with the user of ctx, which [NewContext] or a [Middleware]
// has set. An evaluation never waits, so it also works after ctx has ended.
func (c *Client) IsEnabledContext(ctx context.Context, key string) bool {
	return c.IsEnabled(key, FromContext(ctx))
}

// BoolValueContext calls [Client.BoolValue] with the user of ctx.
func (c *Client) BoolValueContext(ctx context.Context, key string, fallback bool) bool {
	return c.BoolValue(key, FromContext(ctx), fallback)
}

// StringValueContext calls [Client.StringValue] with the user of ctx.
func (c *Client) StringValueContext(ctx context.Context, key string, fallback string) string {
	return c.StringValue(key, FromContext(ctx), fallback)
}

// IntValueContext calls [Client.IntValue] with the user of ctx.
func (c *Client) IntValueContext(ctx context.Context, key string, fallback int64) int64 {
	return c.IntValue(key, FromContext(ctx), fallback)
}

// FloatValueContext calls [Client.FloatValue] with the user of ctx.
func (c *Client) FloatValueContext(ctx context.Context, key string, fallback float64) float64 {
	return c.FloatValue(key, FromContext(ctx), fallback)
}

// ObjectValueContext calls [Client.ObjectValue] with the user of ctx.
func (c *Client) ObjectValueContext(ctx context.Context, key string, fallback any) any {
	return c.ObjectValue(key, FromContext(ctx), fallback)
}

// BoolDetailsContext calls [Client.BoolDetails] with the user of ctx.
func (c *Client) BoolDetailsContext(ctx context.Context, key string, fallback bool) Details[bool] {
	return c.BoolDetails(key, FromContext(ctx), fallback)
}

// StringDetailsContext calls [Client.StringDetails] with the user of ctx.
func (c *Client) StringDetailsContext(ctx context.Context, key string, fallback string) Details[string] {
	return c.StringDetails(key, FromContext(ctx), fallback)
}

// IntDetailsContext calls [Client.IntDetails] with the user of ctx.
func (c *Client) IntDetailsContext(ctx context.Context, key string, fallback int64) Details[int64] {
	return c.IntDetails(key, FromContext(ctx), fallback)
}

// FloatDetailsContext calls [Client.FloatDetails] with the user of ctx.
func (c *Client) FloatDetailsContext(ctx context.Context, key string, fallback float64) Details[float64] {
	return c.FloatDetails(key, FromContext(ctx), fallback)
}

// ObjectDetailsContext calls [Client.ObjectDetails] with the user of ctx.
func (c *Client) ObjectDetailsContext(ctx context.Context, key string, fallback any) Details[any] {
	return c.ObjectDetails(key, FromContext(ctx), fallback)
}

// TrackContext calls [Client.Track] with the user of ctx.
func (c *Client) TrackContext(ctx context.Context, event Event) { c.Track(event, FromContext(ctx)) }
