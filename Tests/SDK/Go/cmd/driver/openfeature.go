package main

import (
	"context"
	"errors"
	"sync"
	"time"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/provider"
)

const notReady provider.Kind = "NOT_READY"

// openFeature keeps the status of a provider, as OpenFeature's SDK does.
type openFeature struct {
	core    *provider.Core
	timeout time.Duration

	mutex  sync.Mutex
	status provider.Kind
}

func newOpenFeature(c *command, client *bandera.Client) *openFeature {
	o := &openFeature{timeout: c.Timeout * time.Millisecond, status: notReady}
	if c.Settings != nil {
		o.core = provider.Owning(c.Settings.config(), o.receive)
	} else {
		o.core = provider.Borrowing(client, o.receive)
	}
	return o
}

func (o *openFeature) receive(ctx context.Context, event provider.Event) {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	if ctx.Err() != nil {
		return
	}
	if o.status = event.Kind; event.Kind == provider.Changed {
		o.status = provider.Ready
	}
}

func (o *openFeature) call(c *command) (result any, err error) {
	if o == nil {
		return nil, errors.New("there is no provider")
	}
	o.mutex.Lock()
	defer o.mutex.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), o.timeout)
	defer cancel()
	switch c.Do {
	case "provider_initialize":
		err = o.core.Init(ctx)
		o.status = provider.StatusAfter(err)
	case "provider_shutdown":
		o.status, err = notReady, o.shutDown()
	case "provider_status":
		return answer{"status": o.status}, nil
	case "provider_details":
		fallback, _ := c.Default.(string)
		return resultOf(provider.Evaluate(ctx, o.core, (*bandera.Client).StringDetails, c.Flag, c.Context, fallback)), nil
	case "provider_track":
		o.core.Track(ctx, c.Event, bandera.EvaluationContextOf(c.Context), c.Value, c.Fields)
	}
	return answer{}, err
}

func (o *openFeature) shutDown() error { return o.core.Shutdown(context.Background()) }
