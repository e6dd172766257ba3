package tests

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	bandera "bandera.example/sdk"
)

// A journal is a logger that passes on the warnings about flags.
type journal chan string

func (j journal) Error(string, ...any) {}

func (j journal) Warn(message string, arguments ...any) {
	if strings.HasPrefix(message, "bandera: flag ") {
		j <- fmt.Sprint(message, arguments)
	}
}

func (j journal) expect(t *testing.T, text string) {
	t.Helper()
	mentions(t, errors.New(receive[string](t, j)), text)
}

// A brokenJournal panics after each warning.
type brokenJournal struct{ journal }

func (j brokenJournal) Warn(message string, arguments ...any) {
	j.journal.Warn(message, arguments...)
	panic("the disk is full")
}

func TestAnEvaluationNeitherWaitsForTheLoggerNorPanicsWithIt(t *testing.T) {
	config, logged := fileConfig(t, "{}"), make(journal)
	config.Logger = brokenJournal{logged}
	client := start(t, config)
	client.IsEnabled("first", ana)
	client.IsEnabled("second", ana)
	check(t, client.Close())
	logged.expect(t, `"first"`)
	logged.expect(t, `"second"`)
}

func TestAFailureCountsOncePerRequestAlsoAfterACorrectRead(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), everybody, flag("half", `"rollout_percentage": 50`))
	for i := 0; i < 2; i++ {
		serveOnce(bandera.Middleware{Client: client}, func(ctx context.Context, _ http.ResponseWriter) {
			u := bandera.FromContext(ctx)
			for _, key := range []string{"f", "half"} {
				client.IsEnabled(key, u)
				client.StringValue(key, u, "")
				client.IntDetails(key, u, 0)
			}
		})
	}
	counts := map[string]int{}
	for _, row := range n.flush(t, client).Failures {
		counts[row.Code] += row.Count
	}
	equal(t, counts, map[string]int{"TYPE_MISMATCH": 2, "TARGETING_KEY_MISSING": 2})
}

func TestAnAttributeThatCannotBeComparedIsLoggedOnce(t *testing.T) {
	for reference, values := range map[string][]any{
		"x":    {map[string]struct{}{"a": {}}, []account{{}}, func() {}, panicky{}},
		"/x/a": {panicky{}, map[int]string{1: "a"}},
	} {
		for _, x := range values {
			n, logged := newNode(t), make(journal)
			config := n.config()
			config.Logger = logged
			client, _ := n.serve(t, config, flag("f", rule(is(reference, "in", `"a"`))), flag("other", ""))
			for _, key := range []string{"f", "f", "other"} {
				equal(t, client.BoolDetails(key, user{Attributes: object{"x": x}}, true).Variant, "off")
			}
			client.IsEnabled("last", ana)
			logged.expect(t, `cannot compare the attribute "x"; pass a string`)
			logged.expect(t, `"last"`)
		}
	}
}

func TestFailuresAreAllCountedInBoundedRows(t *testing.T) {
	n, logged := newNode(t), make(journal, 2_002)
	config := n.config()
	config.Logger = logged
	client, _ := n.serve(t, config, everybody)
	client.StringValue("f", ana, "")
	client.IsEnabled("\xff", ana)
	counted := n.flush(t, client).Failures
	equal(t, map[failure]bool{counted[0]: true, counted[1]: true},
		map[failure]bool{{"f", "TYPE_MISMATCH", 1}: true, {"\uFFFD", "FLAG_NOT_FOUND", 1}: true})
	logged.expect(t, "[code TYPE_MISMATCH flag f]")

	for i := 0; i < 2_000; i++ {
		client.IsEnabled(fmt.Sprint(i), ana)
	}
	total := 0
	for _, row := range n.flush(t, client).Failures {
		total += row.Count
	}
	for i := 1; i < 1_000; i++ {
		logged.expect(t, "FLAG_NOT_FOUND")
	}
	client.Close() // Waits for any further message.
	equal(t, []int{total, len(logged)}, []int{2_002, 0})
	n.mutex.Lock()
	defer n.mutex.Unlock()
	for _, r := range n.reports {
		equal(t, len(r.Failures) <= 200, true)
	}
}
