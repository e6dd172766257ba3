package tests

import (
	"context"
	"net/http"
	"os"
	"testing"
	"time"

	bandera "bandera.example/sdk"
)

// A turnstile is a logger that holds the client's goroutine at each message, until it gets a value or
// is closed.
type turnstile chan struct{}

func (l turnstile) Warn(string, ...any)  { <-l }
func (l turnstile) Error(string, ...any) { <-l }

func TestAFailureIsToldWithItsState(t *testing.T) {
	n, logger := newNode(t), make(turnstile)
	defer close(logger)
	config := n.config()
	config.Logger, config.StaleAfter = logger, time.Hour
	client, stream := n.serve(t, config)
	notifications, _ := client.Subscribe()
	n.status.Store(http.StatusUnauthorized)
	close(stream.text)
	told := next(t, notifications, bandera.Failed)

	ctx, cancel := context.WithTimeout(context.Background(), 0)
	defer cancel()
	mentions(t, client.WaitForRevision(ctx, 2), "401")
	equal(t, []bandera.State{told.State, client.Status().State}, []bandera.State{bandera.StateStale, bandera.StateStale})
}

func TestARecoveryIsToldOnceWithItsFlags(t *testing.T) {
	for _, status := range []int32{http.StatusServiceUnavailable, http.StatusUnauthorized} {
		n := newNode(t)
		config := n.config()
		config.StaleAfter = time.Hour
		client, stream := n.serve(t, config, nobody)
		notifications, _ := client.Subscribe()
		n.status.Store(status)
		close(stream.text)
		next(t, notifications, bandera.Failed)

		n.status.Store(0)
		receive(t, n.streams).text <- hello("") + snapshot(2, everybody)
		equal(t, next(t, notifications, bandera.Ready).Revision, 2)
		equal(t, client.IsEnabled("f", ana), true)
		equal(t, receive(t, notifications).Kind, bandera.Changed)
	}
}

func TestTheFlagsOfAMendedFileComeWithTheirProblems(t *testing.T) {
	config, logger := fileConfig(t, "{}"), make(turnstile)
	defer close(logger)
	config.Logger = logger
	client := start(t, config)
	check(t, os.WriteFile(config.FlagFile, []byte("{"), 0o600))
	logger <- struct{}{}
	check(t, os.WriteFile(config.FlagFile, []byte(`{"flags": [`+flag("f", rule(is("", "matches", `"a"`)))+`]}`), 0o600))
	check(t, client.WaitForRevision(patiently(t), 2))

	notifications, stop := client.Subscribe()
	stop()
	var kinds []bandera.Kind
	for n := range notifications {
		kinds = append(kinds, n.Kind)
	}
	equal(t, kinds, []bandera.Kind{bandera.Ready, bandera.Warning})
}
