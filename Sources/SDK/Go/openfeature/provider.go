// Package openfeature is a provider for OpenFeature's Go SDK. It only translates names.
package openfeature

import (
	"context"
	"errors"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/provider"
	of "github.com/open-feature/go-sdk/openfeature"
)

const name = "Bandera"

// A Provider evaluates flags with a Bandera client, and has its events and its tracking.
type Provider struct {
	core   *provider.Core
	events chan of.Event
}

var (
	_ of.FeatureProvider          = (*Provider)(nil)
	_ of.ContextAwareStateHandler = (*Provider)(nil)
	_ of.EventHandler             = (*Provider)(nil)
	_ of.Tracker                  = (*Provider)(nil)
)

// NewProvider returns a provider that uses client. Its shutdown flushes the client, and leaves it open.
func NewProvider(client *bandera.Client) *Provider {
	p := &Provider{events: make(chan of.Event)}
	p.core = provider.Borrowing(client, p.emit)
	return p
}

// NewProviderFromConfig returns a provider that creates a client when it is initialized, and closes it
// at its shutdown.
func NewProviderFromConfig(config bandera.Config) *Provider {
	p := &Provider{events: make(chan of.Event)}
	p.core = provider.Owning(config, p.emit)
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
	err := p.core.Init(ctx)
	if provider.StatusAfter(err) == provider.Fatal {
		return errors.Join(err, &of.ProviderInitError{ErrorCode: of.ProviderFatalCode, Message: "check the token and the settings"})
	}
	return err
}

// Shutdown calls [Provider.ShutdownWithContext].
func (p *Provider) Shutdown() { _ = p.ShutdownWithContext(context.Background()) }

// ShutdownWithContext sends the last report. The provider can then be initialized again.
func (p *Provider) ShutdownWithContext(ctx context.Context) error { return p.core.Shutdown(ctx) }

var eventTypes = map[provider.Kind]of.EventType{
	provider.Ready:   of.ProviderReady,
	provider.Changed: of.ProviderConfigChange,
	provider.Stale:   of.ProviderStale,
}

func (p *Provider) emit(ctx context.Context, event provider.Event) {
	converted := of.Event{ProviderName: name, EventType: eventTypes[event.Kind]}
	converted.FlagChanges = event.Flags
	select {
	case p.events <- converted:
	case <-ctx.Done():
	}
}

// Track counts an event. The attributes flag and variant of details belong to a built-in event. The
// other attributes become its metadata.
func (p *Provider) Track(ctx context.Context, event string, user of.EvaluationContext, details of.TrackingEventDetails) {
	converted := bandera.EvaluationContext{TargetingKey: user.TargetingKey(), Attributes: user.Attributes()}
	p.core.Track(ctx, event, converted, details.Value(), details.Attributes())
}

// BooleanEvaluation evaluates a Boolean flag.
func (p *Provider) BooleanEvaluation(
	ctx context.Context, flag string, fallback bool, user of.FlattenedContext,
) of.BoolResolutionDetail {
	return resolution(provider.Evaluate(ctx, p.core, (*bandera.Client).BoolDetails, flag, user, fallback))
}

// StringEvaluation evaluates a string flag.
func (p *Provider) StringEvaluation(
	ctx context.Context, flag string, fallback string, user of.FlattenedContext,
) of.StringResolutionDetail {
	return resolution(provider.Evaluate(ctx, p.core, (*bandera.Client).StringDetails, flag, user, fallback))
}

// IntEvaluation evaluates a flag with whole numbers.
func (p *Provider) IntEvaluation(
	ctx context.Context, flag string, fallback int64, user of.FlattenedContext,
) of.IntResolutionDetail {
	return resolution(provider.Evaluate(ctx, p.core, (*bandera.Client).IntDetails, flag, user, fallback))
}

// FloatEvaluation evaluates a number flag.
func (p *Provider) FloatEvaluation(
	ctx context.Context, flag string, fallback float64, user of.FlattenedContext,
) of.FloatResolutionDetail {
	return resolution(provider.Evaluate(ctx, p.core, (*bandera.Client).FloatDetails, flag, user, fallback))
}

// ObjectEvaluation evaluates a flag with objects or lists.
func (p *Provider) ObjectEvaluation(
	ctx context.Context, flag string, fallback any, user of.FlattenedContext,
) of.InterfaceResolutionDetail {
	return resolution(provider.Evaluate(ctx, p.core, (*bandera.Client).ObjectDetails, flag, user, fallback))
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
