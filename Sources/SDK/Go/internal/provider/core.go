// Package provider has the life cycle of the OpenFeature provider. It does not import OpenFeature's
// SDK, which needs a later Go than this module.
package provider

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	bandera "bandera.example/sdk"
)

// defaultTimeout applies to a context without a deadline.
const defaultTimeout = 5 * time.Second

// A Core is a provider without OpenFeature's types. It is safe for concurrent use.
type Core struct {
	config *bandera.Config // Nil if the client belongs to the application.
	client atomic.Pointer[bandera.Client]
	emit   Emitter

	mutex sync.Mutex
	stop  context.CancelFunc // Ends the events of the last Init. Nil while the provider is shut down.
}

// Borrowing returns a core that uses the application's client.
func Borrowing(client *bandera.Client, emit Emitter) *Core {
	c := &Core{emit: emit}
	c.client.Store(client)
	return c
}

// Owning returns a core that creates a client in Init, and closes it in Shutdown.
func Owning(config bandera.Config, emit Emitter) *Core { return &Core{config: &config, emit: emit} }

// Init waits until the client is ready, and then emits its events. It fails if there are no flags.
func (c *Core) Init(ctx context.Context) error {
	running, client, err := c.start()
	if err != nil {
		return err
	}
	ctx, cancel := withDeadline(ctx)
	defer cancel()
	_, err = client.WaitUntilReady(ctx)
	notifications, unsubscribe := client.Subscribe()
	go func() {
		defer unsubscribe()
		c.emit.forward(running, notifications, StatusAfter(err))
	}()
	return err
}

// start returns a context that ends with the next Init or Shutdown. OpenFeature calls Init for each domain.
func (c *Core) start() (running context.Context, client *bandera.Client, err error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.stop != nil {
		c.stop()
	} else if c.config != nil {
		if client, err = bandera.New(*c.config); err != nil {
			return nil, nil, err
		}
		c.client.Store(client)
	}
	running, c.stop = context.WithCancel(context.Background())
	return running, c.client.Load(), nil
}

// Shutdown ends the events. It closes its own client, and flushes that of the application.
func (c *Core) Shutdown(ctx context.Context) error {
	c.mutex.Lock()
	stop, client := c.stop, c.client.Load()
	c.stop = nil
	c.mutex.Unlock()
	if stop == nil {
		return nil
	}
	stop()
	if c.config != nil {
		return client.Close()
	}
	ctx, cancel := withDeadline(ctx)
	defer cancel()
	if err := client.Flush(ctx); !errors.Is(err, bandera.ErrClosed) {
		return err
	}
	return nil
}

func withDeadline(ctx context.Context) (context.Context, context.CancelFunc) {
	if _, hasDeadline := ctx.Deadline(); hasDeadline {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, defaultTimeout)
}

// A Getter is a method such as (*bandera.Client).BoolDetails.
type Getter[T any] func(*bandera.Client, string, bandera.EvaluationContext, T) bandera.Details[T]

// Evaluate evaluates a flag for a flattened context.
func Evaluate[T any](ctx context.Context, c *Core, get Getter[T], key string, user map[string]any, fallback T) bandera.Details[T] {
	client := c.client.Load()
	if client == nil {
		return bandera.Details[T]{
			Key: key, Value: fallback, Reason: bandera.ReasonError,
			ErrorCode: bandera.ErrNotReady, ErrorMessage: "the provider is not initialized",
		}
	}
	return get(client, key, bandera.EvaluationContextOf(user).In(ctx), fallback)
}

// Track counts an event. Its metadata has the fields other than flag and variant, and the members of
// a field metadata that is an object.
func (c *Core) Track(ctx context.Context, name string, user bandera.EvaluationContext, value float64, fields map[string]any) {
	metadata := map[string]any{}
	nested, isNested := fields["metadata"].(map[string]any)
	for key, field := range fields {
		if key != "flag" && key != "variant" && (key != "metadata" || !isNested) {
			metadata[key] = field
		}
	}
	for key, member := range nested {
		metadata[key] = member
	}
	if len(metadata) == 0 {
		metadata = nil
	}
	if client := c.client.Load(); client != nil {
		client.TrackWithMetadata(bandera.EventOf(name, value, fields), user.In(ctx), metadata)
	}
}
