package tests

import (
	"math"
	"sort"
	"strings"
	"testing"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/usage"
)

type rawEvent struct {
	Name, Flag, Variant, User, Plan, Role string
	Revision, Phase, Count                uint64
	Sum                                   int64
	Metadata                              object
}

var released = flag("released",
	`"revision": 3, "rollout_percentage": 100, "release": 2, "target_plans": ["PRO"], "phase": {"id": 3, "experiment": 2}`)

func keeping(t *testing.T) (*node, *bandera.Client) {
	n := newNode(t)
	n.keepsEvents.Store(true)
	client, _ := n.serve(t, n.config(), flag("a", `"revision": 7, "rollout_percentage": 100`), released)
	return n, client
}

func TestRawEventsHaveTheirFlagAndUser(t *testing.T) {
	n, client := keeping(t)
	pro := user{TargetingKey: "ana", Plan: "PRO"}
	for _, key := range []string{"a", "unknown", "released"} {
		client.IsEnabled(key, pro)
	}
	client.IsEnabled("released", user{TargetingKey: strings.Repeat("x", 1_025), Role: "\xff"})
	client.TrackWithMetadata(bandera.Event{Name: "latency", Flag: "a", Variant: "off", Value: 1.5}, ana, object{"page": "/"})
	for _, key := range []string{"", "", "a", "unknown"} {
		client.Track(bandera.Event{Name: "order", Flag: key}, user{TargetingKey: "\xff"})
	}
	for _, name := range []string{"evaluation", "$eligible_error", "click", ""} {
		client.Track(bandera.Event{Name: name}, ana)
	}
	rows := n.flush(t, client).Events
	sort.Slice(rows, func(i, j int) bool { return encode(rows[i]) < encode(rows[j]) })
	equal(t, rows, []rawEvent{
		{Name: "evaluation", Flag: "a", Variant: "on", Revision: 7, User: "ana", Plan: "PRO", Count: 1},
		{Name: "evaluation", Flag: "released", Variant: "off", Revision: 3, Role: "(others)", Count: 1},
		{Name: "evaluation", Flag: "released", Variant: "on", Revision: 3, Phase: 3, User: "ana", Plan: "PRO", Count: 1},
		{Name: "latency", Flag: "a", Variant: "off", Revision: 7, User: "ana", Count: 1, Sum: 1500, Metadata: object{"page": "/"}},
		{Name: "order", Count: 1},
		{Name: "order", Count: 1},
		{Name: "order", Flag: "a", Variant: "on", Revision: 7, Count: 1},
		{Name: "order", Flag: "unknown", Count: 1},
	})
}

type panicking struct{}

func (panicking) MarshalJSON() ([]byte, error) { panic("no JSON") }

func nested(depth int) object {
	if depth == 1 {
		return object{"a": `"[{`}
	}
	return object{"a": nested(depth - 1)}
}

func TestInvalidMetadataIsOmitted(t *testing.T) {
	cycle, longest := object{}, strings.Repeat("<", 4_088)
	cycle["self"] = cycle
	for _, metadata := range []object{nested(8), {"a": longest}} {
		equal(t, decode[object](strings.NewReader(string(usage.EncodeMetadata(metadata)))), metadata)
	}
	for _, metadata := range []object{cycle, nested(9), {"a": longest + "x"}, {"a": math.NaN()}, {"a": panicking{}}} {
		equal(t, usage.EncodeMetadata(metadata), nil)
	}
}

func TestRawEventsAreLimitedAlsoWhileInFlight(t *testing.T) {
	for _, c := range []struct{ count, size, keptMin int }{{50_010, 0, 50_000}, {4_300, 4_000, 3_900}} {
		l := newLedger()
		l.outbox = l.recorder.RawOutbox
		l.recorder.SetKeepsEvents(true)
		handle, metadata := l.recorder.NewHandle(), usage.EncodeMetadata(object{"a": strings.Repeat("x", c.size)})
		add := func(name string, count int) {
			for i := 0; i < count; i++ {
				handle.AddRaw(&usage.RawEvent{Name: name, Metadata: metadata}, &evaluation.Context{})
			}
			l.recorder.CollectRaw()
		}
		add("order", c.count)
		add("order", 300)
		all := l.drain(t)
		equal(t, []any{len(all.Events) + all.EventsDropped, len(all.Events) >= c.keptMin, len(all.Events) < c.count},
			[]any{c.count + 300, true, true})
		add(usage.EvaluationEvent, 3)
		all = l.drain(t)
		equal(t, []int{len(all.Events), int(all.Events[0].Count), all.EventsDropped}, []int{1, 3, 0})
	}
}

func TestRawEventsAreCollectedOnlyWhileResponsesAskForThem(t *testing.T) {
	n, client := keeping(t)
	for _, name := range []string{"discarded", "ignored", "kept"} {
		n.keepsEvents.Store(name != "discarded")
		client.Track(bandera.Event{Name: name}, ana)
		n.flush(t, client)
	}
	n.keepsEvents.Store(false)
	client.IsEnabled("a", ana)
	equal(t, n.flush(t, client).Events, []rawEvent{{Name: "kept", User: "ana", Count: 1}})
}

func TestAnEventNeedsNoFlags(t *testing.T) {
	n := newNode(t)
	n.keepsEvents.Store(true)
	client := start(t, n.config())
	client.Track(bandera.Event{Name: "order"}, ana)
	equal(t, n.flush(t, client).Events, []rawEvent{{Name: "order", User: "ana", Count: 1}})
}

func TestObservationsPassRawEventsThatAreRepeated(t *testing.T) {
	n, client := keeping(t)
	n.isRefusing.Store(true)
	client.IsEnabled("a", ana)
	mentions(t, client.Flush(patiently(t)), "503")
	client.IsEnabled("released", user{TargetingKey: "ana", Plan: "PRO"})
	mentions(t, client.Flush(patiently(t)), "503")
	n.mutex.Lock()
	observations := merge(n.reports).Observations
	n.mutex.Unlock()
	equal(t, len(observations), 1)
	equal(t, receive(t, n.refusals), receive(t, n.refusals))
	n.isRefusing.Store(false)
	equal(t, len(n.flush(t, client).Events), 2)
}
