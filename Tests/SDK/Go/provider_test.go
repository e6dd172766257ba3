package tests

import (
	"context"
	"testing"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/provider"
)

func TestAProviderStaysStaleAfterAChangeAndWithAClosedClient(t *testing.T) {
	flags, kinds := bandera.NewInMemory(), make(chan provider.Kind, 10)
	core := provider.Borrowing(flags.Client, func(_ context.Context, event provider.Event) { kinds <- event.Kind })
	check(t, core.Init(patiently(t)))
	flags.SetState(bandera.StateStale)
	flags.Set("f", true)
	flags.SetState(bandera.StateLive)
	check(t, flags.Close())
	for _, want := range []provider.Kind{provider.Stale, provider.Changed, provider.Stale, provider.Ready, provider.Stale} {
		equal(t, receive(t, kinds), want)
	}
	check(t, core.Shutdown(patiently(t)))
}

func TestAProviderWithAnInvalidConfigurationIsFatal(t *testing.T) {
	core, ctx := provider.Owning(bandera.Config{}, nil), patiently(t)
	equal(t, provider.StatusAfter(core.Init(ctx)), provider.Fatal)
	equal(t, provider.Evaluate(ctx, core, (*bandera.Client).BoolDetails, "f", nil, true).ErrorCode, bandera.ErrNotReady)
	check(t, core.Shutdown(ctx))
}

func TestTheFieldsOfATrackingCallBecomeMetadata(t *testing.T) {
	flags := bandera.NewInMemory()
	provider.Borrowing(flags.Client, nil).Track(patiently(t), "click", ana, 0, object{"flag": "f", "a": 1, "metadata": object{"b": 2}})
	tracked := flags.Events()[0]
	equal(t, []any{tracked.Flag, tracked.Metadata}, []any{"f", object{"a": 1, "b": 2}})
}
