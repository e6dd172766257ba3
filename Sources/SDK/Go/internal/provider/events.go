package provider

import (
	"context"
	"errors"
	"time"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/transport"
)

// OpenFeature's SDK sets the status right after Init has returned, and would overwrite an earlier
// event. It gives the provider no signal, so the first event waits.
const firstEventDelay = 250 * time.Millisecond

// A Kind is a status of OpenFeature, or Changed.
type Kind string

// The kinds of events.
const (
	Ready   Kind = "READY"
	Stale   Kind = "STALE"
	Error   Kind = "ERROR"
	Fatal   Kind = "FATAL"
	Changed Kind = "CONFIGURATION_CHANGED"
)

// An Event is a new status, or has changed flags.
type Event struct {
	Kind  Kind
	Flags []string
}

// An Emitter passes an event to OpenFeature. It must return when its context ends.
type Emitter func(context.Context, Event)

// StatusAfter returns the status that a result of Init leads to.
func StatusAfter(err error) Kind {
	switch {
	case err == nil:
		return Ready
	case transport.IsTokenRefused(err), errors.Is(err, bandera.ErrInvalidConfig):
		return Fatal
	default:
		return Error
	}
}

// forward emits each change of a client's flags and of its status. Problems are no events: a client
// with flags is ready or stale, and one without has failed Init.
func (emit Emitter) forward(ctx context.Context, notifications <-chan bandera.Notification, status Kind) {
	select {
	case <-time.After(firstEventDelay):
	case <-ctx.Done():
	}
	for isOpen := true; isOpen && ctx.Err() == nil; {
		var n bandera.Notification
		select {
		case n, isOpen = <-notifications:
		case <-ctx.Done():
			return
		}
		if n.Kind == bandera.Changed {
			emit(ctx, Event{Changed, n.Flags})
			status = Ready // As OpenFeature's SDK concludes.
		}
		next := status
		if n.State == bandera.StateLive {
			next = Ready
		} else if n.State == bandera.StateCached || n.State == bandera.StateStale || !isOpen && status == Ready {
			next = Stale
		}
		if next != status && ctx.Err() == nil {
			status = next
			emit(ctx, Event{Kind: status})
		}
	}
}
