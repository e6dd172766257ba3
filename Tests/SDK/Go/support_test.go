// Package tests has the unit tests of the Go SDK. They are one package, because linking is most of
// their cost.
package tests

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	bandera "bandera.example/sdk"
)

const (
	// Only a test that fails waits so long.
	patience = 2 * time.Minute
	token    = "secret-0123456789"
)

type (
	user   = bandera.EvaluationContext
	object = map[string]any
)

var (
	ana   = user{TargetingKey: "ana"}
	quiet = log.New(io.Discard, "", 0)
)

func equal[T any](t testing.TB, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got %+v, want %+v", got, want)
	}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func mentions(t testing.TB, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Fatalf("got the error %v, want one with %q", err, text)
	}
}

func patiently(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	t.Cleanup(cancel)
	return ctx
}

func receive[T any](t testing.TB, channel <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-channel:
	case <-patiently(t).Done():
		t.Fatal("nothing has arrived")
	}
	return value
}

// next skips notifications of other kinds.
func next(t testing.TB, notifications <-chan bandera.Notification, kind bandera.Kind) bandera.Notification {
	t.Helper()
	for {
		if n := receive(t, notifications); n.Kind == kind || n.Kind == "" {
			return n
		}
	}
}

func encode(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// flag returns an active flag with further members.
func flag(key, members string) string {
	return strings.Replace(fmt.Sprintf(`{"key": %q, "enabled": true, "status": "active", %s}`, key, members), ", }", "}", 1)
}

// rule returns the member rules, which serves on if a clause is met.
func rule(clause string) string {
	return `"rules": [{"clauses": [` + clause + `], "serve": {"variation": "on"}}]`
}

func event(name, id, data string) string {
	return fmt.Sprintf("id: %s\nevent: %s\ndata: %s\n\n", id, name, strings.ReplaceAll(data, "\n", " "))
}

func hello(members string) string {
	return event("hello", "", `{"stream": "s1", "node": 1`+members+`}`)
}

func snapshot(revision int, flags ...string) string {
	data := fmt.Sprintf(`{"revision": %d, "first": true, "last": true, "flags": [%s]}`, revision, strings.Join(flags, ","))
	return event("snapshot", fmt.Sprint(revision, "-01"), data)
}

func change(revision int, flag string) string {
	return event("change", fmt.Sprint(revision, "-01"), fmt.Sprintf(`{"revision": %d, "flag": %s}`, revision, flag))
}

// A node is a server whose streams the test writes.
type node struct {
	*httptest.Server
	streams          chan *response
	acknowledgements chan object
	status           atomic.Int32 // Of all responses, unless it is 0.
	misdirections    atomic.Int32 // Acknowledgements that are still to get the status 421.
	dropped          atomic.Int32 // Of each report.
	isCutOff         atomic.Bool
	keepsEvents      atomic.Bool
	refusals         chan report // Gets the reports of raw events instead, with the status 503, while isRefusing.
	isRefusing       atomic.Bool
	topology         atomic.Value
	gate             sync.RWMutex // Requests wait while a test holds it.

	mutex   sync.Mutex
	reports []report
}

// A response is an open stream. Closing text ends it.
type response struct {
	header http.Header
	text   chan string
	ended  <-chan struct{}
}

func newNode(t testing.TB) *node {
	n := &node{streams: make(chan *response, 100), acknowledgements: make(chan object, 100), refusals: make(chan report, 100)}
	n.topology.Store("{}")
	n.Server = httptest.NewServer(n)
	t.Cleanup(n.Close)
	return n
}

func (n *node) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	n.gate.RLock()
	n.gate.RUnlock()
	switch status := int(n.status.Load()); {
	case status != 0:
		w.WriteHeader(status)
		fmt.Fprint(w, encode(object{"detail": "not for " + r.Header.Get("Authorization")}))
	case strings.HasSuffix(r.URL.Path, "/topology"):
		if n.isCutOff.Load() && r.Header.Get("Bandera-Stream") != "s1" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, n.topology.Load())
	case strings.HasSuffix(r.URL.Path, "/reports"):
		received := decode[report](r.Body)
		if received.Events != nil && n.isRefusing.Load() {
			n.refusals <- received
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		n.mutex.Lock()
		defer n.mutex.Unlock()
		n.reports = append(n.reports, received)
		fmt.Fprint(w, encode(object{"dropped": n.dropped.Load(), "keep_events": n.keepsEvents.Load()}))
	case strings.HasSuffix(r.URL.Path, "/events"):
		n.stream(w, r)
	case n.misdirections.Add(-1) >= 0:
		w.WriteHeader(http.StatusMisdirectedRequest)
	default:
		select {
		case n.acknowledgements <- decode[object](r.Body):
		default: // The test does not read them.
		}
	}
}

func decode[T any](source io.Reader) (value T) {
	_ = json.NewDecoder(source).Decode(&value) // The test notices the empty value.
	return value
}

func (n *node) stream(w http.ResponseWriter, r *http.Request) {
	stream := &response{r.Header, make(chan string, 100), r.Context().Done()}
	n.streams <- stream
	w.Header().Set("Content-Type", "text/event-stream")
	// These keep a slow test from looking like a silent node. No event may precede the hello.
	fillers := time.NewTicker(time.Second)
	defer fillers.Stop()
	for filler := ":\n"; ; {
		select {
		case text, isOpen := <-stream.text:
			if !isOpen {
				return
			}
			fmt.Fprint(w, text)
			filler = event("filler", "", "{}")
		case <-fillers.C:
			fmt.Fprint(w, filler)
		case <-stream.ended:
			return
		}
		w.(http.Flusher).Flush()
	}
}

func (n *node) config() bandera.Config {
	return bandera.Config{URLs: []string{n.URL}, Environment: "acme/production", Token: token, ErrorLog: quiet}
}

func start(t testing.TB, config bandera.Config) *bandera.Client {
	t.Helper()
	client, err := bandera.New(config)
	check(t, err)
	t.Cleanup(func() { client.Close() })
	return client
}

// serve returns a live client with these flags at revision 1, and its stream.
func (n *node) serve(t testing.TB, config bandera.Config, flags ...string) (*bandera.Client, *response) {
	t.Helper()
	client := start(t, config)
	stream := receive(t, n.streams)
	stream.text <- hello("") + snapshot(1, flags...)
	check(t, client.WaitForRevision(patiently(t), 1))
	return client, stream
}

// flush returns the rows of all reports so far as one report.
func (n *node) flush(t testing.TB, client *bandera.Client) report {
	t.Helper()
	check(t, client.Flush(patiently(t)))
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return merge(n.reports)
}

type report struct {
	ID      string
	Dropped uint64
	Usage   []struct {
		Flag, Variant, Company, Plan string
		Counts                       map[string]uint64
	}
	Users []struct {
		Flag, Variant string
		Keys          []string
	}
	Failures      []failure
	Observations  []observation
	Events        []rawEvent
	EventsDropped int `json:"events_dropped"`
}

type observation struct {
	Flag, Unit, Event, Bypass      string
	Variant, Company, Plan, Region string
	Arm                            *int
	Time, Sum                      int64
	Count, Dropped                 uint64
}

type failure struct {
	Flag, Code string
	Count      int
}

// merge counts a repeated report once, as a cluster does.
func merge(reports []report) (all report) {
	seen := map[string]bool{}
	for _, r := range reports {
		if seen[r.ID] {
			continue
		}
		seen[r.ID] = true
		all.Failures = append(all.Failures, r.Failures...)
		all.Dropped += r.Dropped
		all.Usage, all.Users = append(all.Usage, r.Usage...), append(all.Users, r.Users...)
		all.Observations = append(all.Observations, r.Observations...)
		all.Events, all.EventsDropped = append(all.Events, r.Events...), all.EventsDropped+r.EventsDropped
	}
	return all
}

func (r report) counts() map[string]uint64 {
	counts := map[string]uint64{}
	for _, row := range r.Usage {
		for name, count := range row.Counts {
			counts[name] += count
		}
	}
	return counts
}
