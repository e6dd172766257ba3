// Package openfeature is a provider for OpenFeature's Go SDK. It only translates names.
package openfeature

import (
	"context"
	"time"

	bandera "bandera.example/sdk"
	of "github.com/open-feature/go-sdk/openfeature"
)

const (
	name        = "Bandera"
	initTimeout = 5 * time.Second
)

// A Provider evaluates flags with a Bandera client, and has its events and its tracking.
type Provider struct {
	client *bandera.Client
	events chan of.Event
	done   context.Context
	stop   context.CancelFunc
}

var (
	_ of.FeatureProvider          = (*Provider)(nil)
	_ of.ContextAwareStateHandler = (*Provider)(nil)
	_ of.EventHandler             = (*Provider)(nil)
	_ of.Tracker                  = (*Provider)(nil)
)

// NewProvider returns a provider that owns client: its shutdown closes the client.
func NewProvider(client *bandera.Client) *Provider {
	p := &Provider{client: client, events: make(chan of.Event)}
	p.done, p.stop = context.WithCancel(context.Background())
	return p
}

// Metadata returns the provider's name.
func (p *Provider) Metadata() of.Metadata { return of.Metadata{Name: name} }

// Hooks returns no hooks.
func (p *Provider) Hooks() []of.Hook { return nil }

// EventChannel returns the provider's events.
func (p *Provider) EventChannel() <-chan of.Event { return p.events }

// Init waits for flags for up to five seconds.
func (p *Provider) Init(user of.EvaluationContext) error {
	return p.InitWithContext(context.Background(), user)
}

// InitWithContext waits for flags until the deadline of ctx, or for five seconds if it has none.
func (p *Provider) InitWithContext(ctx context.Context, _ of.EvaluationContext) error {
	if _, hasDeadline := ctx.Deadline(); !hasDeadline {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, initTimeout)
		defer cancel()
	}
	_, err := p.client.WaitUntilReady(ctx)
	notifications, _ := p.client.Subscribe()
	go p.forward(notifications, err == nil)
	return err
}

// Shutdown closes the client.
func (p *Provider) Shutdown() { _ = p.ShutdownWithContext(context.Background()) }

// ShutdownWithContext closes the client, which takes at most a second.
func (p *Provider) ShutdownWithContext(context.Context) error {
	p.stop()
	return p.client.Close()
}

var eventTypes = map[bandera.Kind]of.EventType{
	bandera.Ready:   of.ProviderReady,
	bandera.Changed: of.ProviderConfigChange,
	bandera.Stale:   of.ProviderStale,
	bandera.Failed:  of.ProviderError,
}

// forward omits the first notification if OpenFeature has already announced it.
func (p *Provider) forward(notifications <-chan bandera.Notification, isAnnounced bool) {
	for n := range notifications {
		eventType, ok := eventTypes[n.Kind]
		isRepeated := isAnnounced && n.Kind == bandera.Ready
		if isAnnounced = false; !ok || isRepeated {
			continue
		}
		event := of.Event{ProviderName: name, EventType: eventType}
		event.FlagChanges = n.Flags
		if n.Err != nil {
			event.Message, event.ErrorCode = n.Err.Message, of.GeneralCode
		}
		select {
		case p.events <- event:
		case <-p.done.Done():
			return
		}
	}
}

// Track counts an event. The attribute flag of details names the flag of a built-in event, and
// the attribute metadata can be a map[string]any.
func (p *Provider) Track(ctx context.Context, event string, user of.EvaluationContext, details of.TrackingEventDetails) {
	converted := bandera.EvaluationContextOf(user.Attributes())
	if key := user.TargetingKey(); key != "" {
		converted.TargetingKey = key
	}
	attributes := details.Attributes()
	metadata, _ := attributes["metadata"].(map[string]any)
	p.client.TrackWithMetadata(bandera.EventOf(event, details.Value(), attributes), converted.In(ctx), metadata)
}

// BooleanEvaluation evaluates a Boolean flag.
func (p *Provider) BooleanEvaluation(
	ctx context.Context, flag string, fallback bool, user of.FlattenedContext,
) of.BoolResolutionDetail {
	return resolution(p.client.BoolDetails(flag, bandera.EvaluationContextOf(user).In(ctx), fallback))
}

// StringEvaluation evaluates a string flag.
func (p *Provider) StringEvaluation(
	ctx context.Context, flag string, fallback string, user of.FlattenedContext,
) of.StringResolutionDetail {
	return resolution(p.client.StringDetails(flag, bandera.EvaluationContextOf(user).In(ctx), fallback))
}

// IntEvaluation evaluates a flag with whole numbers.
func (p *Provider) IntEvaluation(
	ctx context.Context, flag string, fallback int64, user of.FlattenedContext,
) of.IntResolutionDetail {
	return resolution(p.client.IntDetails(flag, bandera.EvaluationContextOf(user).In(ctx), fallback))
}

// FloatEvaluation evaluates a number flag.
func (p *Provider) FloatEvaluation(
	ctx context.Context, flag string, fallback float64, user of.FlattenedContext,
) of.FloatResolutionDetail {
	return resolution(p.client.FloatDetails(flag, bandera.EvaluationContextOf(user).In(ctx), fallback))
}

// ObjectEvaluation evaluates a flag with objects or lists.
func (p *Provider) ObjectEvaluation(
	ctx context.Context, flag string, fallback any, user of.FlattenedContext,
) of.InterfaceResolutionDetail {
	return resolution(p.client.ObjectDetails(flag, bandera.EvaluationContextOf(user).In(ctx), fallback))
}

func resolution[T any](d bandera.Details[T]) of.GenericResolutionDetail[T] {
	detail := of.ProviderResolutionDetail{
		Reason:       of.Reason(d.Reason),
		Variant:      d.Variant,
		FlagMetadata: d.Metadata.Map(),
	}
	switch d.ErrorCode {
	case "":
	case bandera.ErrNotReady:
		detail.ResolutionError = of.NewProviderNotReadyResolutionError(d.ErrorMessage)
	case bandera.ErrFlagNotFound:
		detail.ResolutionError = of.NewFlagNotFoundResolutionError(d.ErrorMessage)
	case bandera.ErrTypeMismatch:
		detail.ResolutionError = of.NewTypeMismatchResolutionError(d.ErrorMessage)
	case bandera.ErrTargetingKeyMissing:
		detail.ResolutionError = of.NewTargetingKeyMissingResolutionError(d.ErrorMessage)
	case bandera.ErrInvalidContext:
		detail.ResolutionError = of.NewInvalidContextResolutionError(d.ErrorMessage)
	default:
		detail.ResolutionError = of.NewGeneralResolutionError(d.ErrorMessage)
	}
	return of.GenericResolutionDetail[T]{Value: d.Value, ProviderResolutionDetail: detail}
}
