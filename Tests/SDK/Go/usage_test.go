package tests

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"net/http"
	"sort"
	"strings"
	"testing"
	"time"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/usage"
)

const experiment = `"weights": [{"variation": "on", "weight": 50}, {"variation": "off", "weight": 50}],
	"phase": {"id": 1, "experiment": 1, "window_seconds": 60, "events": ["evaluation", "error", "$eligible_error", "order"]}`

func TestEventsAreCountedForTheirVariant(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), everybody)
	for _, event := range []bandera.Event{
		{Name: "view", Flag: "f"}, {Name: "conversion", Flag: "f"}, {Name: "feedback", Flag: "f", Value: 4.5},
		bandera.Latency("f", 1500*time.Microsecond), {Name: "click", Flag: "unknown"}, {Name: "unmeasured"},
		{Name: "feedback", Flag: "f", Value: 6}, bandera.Latency("f", -1), {Name: "order", Value: math.NaN()}, {Name: "click"},
	} {
		client.Track(event, ana)
	}
	client.IsEnabled("unknown", ana)
	all := n.flush(t, client)
	equal(t, all.counts(), map[string]uint64{
		"views": 1, "conversions": 1, "feedbacks": 1, "feedback_thousandths": 4500, "latencies": 1, "latency_microseconds": 1500,
	})
	equal(t, []any{all.Usage[0].Variant, all.Users[0].Keys}, []any{"on", []string{"ana"}})
	equal(t, []uint64{all.Dropped, client.Status().Dropped}, []uint64{4, 4})
}

func TestObservations(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(),
		flag("f", `"rollout_percentage": 100, "targets": [{"values": ["luis"], "variation": "on"}], `+experiment))
	for _, u := range []user{ana, {TargetingKey: "luis"}, {}} {
		client.IsEnabled("f", u)
		client.Track(bandera.Event{Name: bandera.EventError, Flag: "f"}, u)
		client.Track(bandera.Event{Name: "order", Value: 1.25}, u)
		client.Track(bandera.Event{Name: "evaluation"}, u)
	}
	var rows []string
	for _, o := range n.flush(t, client).Observations {
		rows = append(rows, fmt.Sprintf("%s %s%s %v %d %d", o.Unit, o.Event, o.Bypass, o.Arm != nil, o.Count, o.Sum))
	}
	sort.Strings(rows)
	equal(t, rows, []string{
		"ana  true 1 0", "ana $eligible_error false 1 0", "ana error false 1 0", "ana order false 1 1250",
		"luis error false 1 0", "luis on false 1 0", "luis order false 1 1250",
	})
}

// release has the members of a flag that a guarded release gives to everybody.
const release = `"rollout_percentage": 100, "release": 1, "phase": {"id": 1, "experiment": 1,
	"events": ["error", "$eligible_error", "latency", "order"], "percentile_events": ["order"]}`

// totals adds up the rows with the same description, which can come from several shards.
func totals(rows []observation, describe func(observation) string) map[string]uint64 {
	counts := map[string]uint64{}
	for _, row := range rows {
		counts[describe(row)] += row.Count
	}
	return counts
}

func TestExposuresHaveLabels(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), flag("f", release))
	for _, u := range []user{
		{Company: "globex", Plan: "PRO", Region: "MX"}, {Company: "globex", Plan: "PRO", Region: "MX", Role: "ADMIN"},
		{Company: "globex", Plan: "PRO", Region: "CO"}, {Company: strings.Repeat("x", 1_025)}, {Company: "\xff"},
	} {
		u.TargetingKey = "ana"
		client.IsEnabled("f", u)
		client.Track(bandera.Event{Name: "order"}, u)
	}
	equal(t, totals(n.flush(t, client).Observations, func(o observation) string {
		return strings.Join([]string{o.Event, o.Variant, o.Company, o.Plan, o.Region}, ",")
	}), map[string]uint64{",on,globex,PRO,MX": 2, ",on,globex,PRO,CO": 1, ",on,(others),,": 2, "order,,,,": 5})
}

func TestAPercentileEventKeepsItsValues(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), flag("f", release))
	for _, value := range []float64{1, 2} {
		client.Track(bandera.Event{Name: "order", Value: value}, ana)
	}
	sum := func(o observation) string { return fmt.Sprint(o.Sum) }
	equal(t, totals(n.flush(t, client).Observations, sum), map[string]uint64{"1000": 1, "2000": 1})
}

func TestKeptValuesAddUpIfTwoSignificantDigitsAgree(t *testing.T) {
	l := newLedger()
	l.record(func(b *usage.Buffer) {
		for _, value := range []int64{0, 99, 100, 101, 110, 111, -101, -110, 991_000, 1_000_000, 1_000_001} {
			b.Observe(&usage.Observation{Unit: "a", Event: "order", Thousandths: value, KeepsValue: true})
		}
	})
	equal(t, totals(l.drain(t).Observations, func(o observation) string { return fmt.Sprint(o.Sum) }),
		map[string]uint64{"0": 1, "99": 1, "100": 1, "211": 2, "111": 1, "-211": 2, "1991000": 2, "1000001": 1})
}

func TestACustomEventWithAFlagCountsOnlyForIt(t *testing.T) {
	n := newNode(t)
	members := `"rollout_percentage": 100, ` + experiment
	client, _ := n.serve(t, n.config(), flag("f", members), flag("g", members))
	for _, key := range []string{"g", "unknown"} {
		client.Track(bandera.Event{Name: "order", Flag: key}, ana)
	}
	rows := n.flush(t, client).Observations
	equal(t, []any{len(rows), rows[0].Flag}, []any{1, "g"})
}

func TestEventsThatTheNodeDropsAreCounted(t *testing.T) {
	n := newNode(t)
	n.dropped.Store(1)
	client, _ := n.serve(t, n.config(), everybody)
	client.IsEnabled("f", ana)
	n.flush(t, client)
	equal(t, client.Status().Dropped, 1)
}

func TestAFailedFlushKeepsTheCounts(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), everybody)
	n.status.Store(http.StatusServiceUnavailable)
	client.IsEnabled("f", ana)
	equal(t, errors.Is(client.Flush(patiently(t)), bandera.ErrUnavailable), true)
	n.status.Store(0)
	equal(t, n.flush(t, client).counts()["evaluations"], 1)
}

func TestUsageCanBeDisabled(t *testing.T) {
	n := newNode(t)
	config := n.config()
	config.DisableUsage = true
	client, _ := n.serve(t, config, everybody)
	client.IsEnabled("f", ana)
	client.Track(bandera.Event{Name: bandera.EventClick, Flag: "f"}, ana)
	equal(t, n.flush(t, client), report{})
}

// A ledger is a recorder and an outbox without a client.
type ledger struct {
	recorder *usage.Recorder
	outbox   *usage.Outbox
}

func newLedger() ledger {
	return ledger{usage.NewRecorder(func() int64 { return 1 }, usage.NewOutbox("raw", "")), usage.NewOutbox("test", "")}
}

func (l ledger) record(fill func(*usage.Buffer)) {
	handle := l.recorder.NewHandle()
	fill(handle.Lock())
	handle.Unlock()
	l.recorder.Collect(l.outbox)
}

// drain checks the limits of each report.
func (l ledger) drain(t *testing.T) report {
	var reports []report
	ids := map[string]bool{}
	for first := l.outbox.First(); first != nil; first = l.outbox.First() {
		r := decode[report](bytes.NewReader(first.Body))
		keys := 0
		for _, row := range r.Users {
			keys += len(row.Keys)
		}
		if r.ID == "" || ids[r.ID] || len(first.Body) > 1<<20 || keys > 50_000 || len(r.Usage)+len(r.Users)+len(r.Observations)+len(r.Events) > 10_000 {
			t.Fatalf("a node would not count %.200s", first.Body)
		}
		ids[r.ID], reports = true, append(reports, r)
		l.outbox.RemoveFirst(0)
	}
	return merge(reports)
}

func TestFieldsThatDoNotFitAreCountedAsOthers(t *testing.T) {
	l := newLedger()
	long := strings.Repeat("\x01", 1_024)
	l.record(func(b *usage.Buffer) {
		b.Count("f", "", &evaluation.Context{Company: long + "x", Plan: "\xff", TargetingKey: long + "x"}).Evaluations++
		b.Count("f", "", &evaluation.Context{TargetingKey: "\xff"}).Evaluations++
		for i := 0; i < 200; i++ {
			b.Count("g", "", &evaluation.Context{TargetingKey: fmt.Sprint(long[:1_020], i)}).Evaluations++
		}
	})
	all := l.drain(t)
	equal(t, []string{all.Usage[0].Company, all.Usage[0].Plan}, []string{"(others)", "(others)"})
	equal(t, []int{len(all.Users), len(all.Users[0].Keys) + len(all.Users[1].Keys)}, []int{2, 200})
}

func TestAFullTableStillCountsByVariant(t *testing.T) {
	const companies = 17_000
	l := newLedger()
	l.record(func(b *usage.Buffer) {
		for i := 0; i < companies; i++ {
			b.Count("f", "on", &evaluation.Context{Company: fmt.Sprint(i)}).Evaluations++
		}
	})
	all := l.drain(t)
	last := all.Usage[len(all.Usage)-1]
	equal(t, []any{all.counts()["evaluations"], all.Dropped, last.Variant, last.Company}, []any{uint64(companies), uint64(0), "on", "(others)"})
}

func TestObservationsAddUpUnlessTheirTimeMatters(t *testing.T) {
	l := newLedger()
	l.record(func(b *usage.Buffer) {
		for _, time := range []int64{5, 3} {
			b.Observe(&usage.Observation{Unit: "a", Event: "added", Time: time, Thousandths: -2})
			b.Observe(&usage.Observation{Unit: "a", Event: "timed", Time: time, KeepsTime: true})
			b.Observe(&usage.Observation{Unit: "a", Event: "large", Time: time, Thousandths: 1 << 52})
		}
		b.Observe(&usage.Observation{Phase: usage.Phase{Flag: "f"}, Unit: strings.Repeat("a", 1_025)})
	})
	equal(t, l.drain(t).Observations, []observation{
		{Unit: "a", Event: "added", Time: 3, Count: 2, Sum: -4},
		{Unit: "a", Event: "timed", Time: 5, Count: 1},
		{Unit: "a", Event: "large", Time: 5, Count: 1, Sum: 1 << 52},
		{Unit: "a", Event: "timed", Time: 3, Count: 1},
		{Unit: "a", Event: "large", Time: 3, Count: 1, Sum: 1 << 52},
		{Flag: "f", Dropped: 1},
	})
}

func TestUnconfirmedReportsAreBoundedAndExpire(t *testing.T) {
	outbox, now := usage.NewOutbox("test", ""), time.Unix(1e9, 0)
	for large := (&usage.Report{Body: make([]byte, 1<<20)}); outbox.CanKeep(large, now); now = now.Add(time.Second) {
		outbox.Keep(large, now)
	}
	equal(t, now, time.Unix(1e9+8, 0))
	outbox.Repeat(time.Unix(1e9+20, 0))
	outbox.Repeat(time.Unix(1e9+20, 0))
	added, _ := outbox.Progress()
	equal(t, []any{added, outbox.First().IsRepetition}, []any{uint64(3), true})
}
