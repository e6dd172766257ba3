package tests

import (
	"errors"
	"fmt"
	"io"
	"math/rand"
	"reflect"
	"strings"
	"testing"
	"testing/iotest"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/stream"
)

// play passes the commits of a stream to apply, and returns the error that ends it.
func play(source io.Reader, receiver *stream.Receiver, apply func(*stream.Commit)) error {
	for reader := stream.NewReader(source, stream.EventBytesMax); ; {
		event, err := reader.Next()
		if err != nil {
			return err
		}
		message, err := stream.Decode(event)
		if err != nil {
			return err
		}
		commit, err := receiver.Receive(message)
		if err != nil {
			return err
		}
		if commit != nil {
			apply(commit)
		}
	}
}

func readAll(source io.Reader, bytesMax int) (events []stream.Event, err error) {
	for reader := stream.NewReader(source, bytesMax); ; {
		event, err := reader.Next()
		if err != nil {
			return events, err
		}
		events = append(events, event)
	}
}

func TestReaderFollowsTheFormat(t *testing.T) {
	long := strings.Repeat("x", 10_000)
	events, err := readAll(strings.NewReader(
		"retry: 1\n\n: comment\nevent: lost\n\nid:7\r\nevent: a\r\ndata: 1\r\ndata\r\ndata:  2\r\n\r\ndata: "+long+"\n\ndata: cut\n"), 20_000)
	equal(t, events, []stream.Event{{Name: "a", ID: "7", Data: []byte("1\n\n 2")}, {Data: []byte(long)}})
	equal(t, err, io.ErrUnexpectedEOF)
}

func TestReaderLimitsAnEventButNotAStream(t *testing.T) {
	_, err := readAll(strings.NewReader(strings.Repeat("data: 123\n\n:\n", 100)), 50)
	equal(t, err, io.EOF)
	for _, text := range []string{strings.Repeat("data: 123\n", 100), strings.Repeat("data\n", 100), strings.Repeat("x", 100)} {
		_, err := readAll(strings.NewReader(text), 50)
		equal(t, errors.Is(err, stream.ErrMalformed), true)
	}
}

func TestACommentCanEndAStream(t *testing.T) {
	reader := stream.NewReader(strings.NewReader("data: 1\n\n: ping\ndata: 2\n\n"), 50)
	reader.OnComment = func() error { return io.ErrNoProgress }
	for _, want := range []error{nil, io.ErrNoProgress} {
		_, err := reader.Next()
		equal(t, err, want)
	}
}

func TestMalformedStreams(t *testing.T) {
	part := event("snapshot", "", `{"revision": 1, "first": true}`)
	bookmark := event("bookmark", "2-01", `{"revision": 2}`)
	for _, text := range []string{
		bookmark,
		event("snapshot", "1-01", `{"revision": 1, "last": true}`),
		part + bookmark,
		snapshot(1) + event("resync", "", `{}`) + bookmark,
		event("snapshot", "1-01", `{"revision": 1, "first": true, "last": true, "environment": "acme/staging"}`),
		snapshot(1) + event("bookmark", "2-01", `null`),
		snapshot(1) + event("bookmark", "2\x00", `{"revision": 2}`),
		snapshot(1) + event("change", "2-01", `{"revision": 2, "key": "f"}`),
		snapshot(1, flag("f", `"rules": 1`)),
		snapshot(1, flag("f", `"end_date": "soon"`)),
		snapshot(1, flag("f", "\"owner\": \"\xff\"")),
	} {
		err := play(strings.NewReader(text), stream.NewReceiver("acme/production", false, 0, nil), func(*stream.Commit) {})
		if !errors.Is(err, stream.ErrMalformed) {
			t.Errorf("%q ends with %v", text, err)
		}
	}
}

const (
	betaSegment = `{"revision": 3, "segment": {"key": "beta", "revision": 3, "name": "old", "included": ["luis", "eva"], "excluded": ["ben"]}}`
	betaEdit    = `{"revision": 5, "segment": {"key": "beta", "revision": 5}, "base": 3, "included": {"added": ["ana"], "removed": ["luis"]}}`
)

func TestAnEditBecomesTheWholeSegmentAndIsSkippedIfRepeated(t *testing.T) {
	var store evaluation.Store
	var rulesets []*evaluation.Ruleset
	apply := func(commit *stream.Commit) {
		ruleset, _ := store.Apply(commit.Update)
		rulesets = append(rulesets, ruleset)
	}
	equal(t, play(strings.NewReader(event("segment", "3-01", betaSegment)), stream.NewReceiver("", true, 0, nil), apply), io.EOF)
	edits := strings.Repeat(event("segment_edit", "5-01", betaEdit), 2)
	equal(t, play(strings.NewReader(edits), stream.NewReceiver("", true, 0, rulesets[0]), apply), io.EOF)

	source := func(index int) string { return string(rulesets[index].Segments()[0].Source) }
	equal(t, strings.Contains(betaSegment, source(0)), true)
	equal(t, source(1), `{"excluded":["ben"],"included":["eva","ana"],"key":"beta","revision":5}`)
	equal(t, source(2), source(1))
}

// A history is the events of a node, and its flags after each revision.
type history struct {
	changes []string
	states  []map[string]string
}

func newHistory(random *rand.Rand) history {
	h := history{changes: []string{""}, states: []map[string]string{{}}}
	for revision := 1; revision <= 15; revision++ {
		state, text := map[string]string{}, ""
		for key, source := range h.states[revision-1] {
			state[key] = source
		}
		for left := random.Intn(3); left >= 0; left-- {
			key, id := fmt.Sprint("f", random.Intn(6)), ""
			if left == 0 {
				id = fmt.Sprint(revision, "-01")
			}
			if state[key] = flag(key, fmt.Sprint(`"revision": `, revision)); random.Intn(4) == 0 {
				delete(state, key)
				text += event("archive", id, encode(object{"revision": revision, "key": key}))
			} else {
				text += event("change", id, fmt.Sprintf(`{"revision": %d, "flag": %s}`, revision, state[key]))
			}
		}
		h.changes, h.states = append(h.changes, text), append(h.states, state)
	}
	return h
}

// snapshot has a part for each flag.
func (h history) snapshot(revision int) string {
	text := event("snapshot", "", fmt.Sprintf(`{"revision": %d, "first": true}`, revision))
	for _, source := range h.states[revision] {
		text += event("snapshot", "", fmt.Sprintf(`{"revision": %d, "flags": [%s]}`, revision, source))
	}
	return text + event("snapshot", fmt.Sprint(revision, "-01"), fmt.Sprintf(`{"revision": %d, "last": true}`, revision))
}

func TestStreamsThatAreCutAnywhereGiveOnlyStatesOfTheNode(t *testing.T) {
	for seed := int64(0); seed < 30; seed++ {
		random := rand.New(rand.NewSource(seed))
		h := newHistory(random)
		var store evaluation.Store
		var published []*evaluation.Ruleset
		for revision := -1; revision < len(h.states)-1; {
			// A stream can start before the client's revision, as in a move.
			from := revision - random.Intn(3)
			resumes, text := from >= 0 && random.Intn(4) > 0, ""
			if !resumes {
				from = random.Intn(len(h.states))
				text = h.snapshot(from)
			}
			text += strings.Join(h.changes[from+1:], "")
			source := io.LimitReader(strings.NewReader(text), random.Int63n(int64(len(text)*3/2)))
			_ = play(source, stream.NewReceiver("", resumes, uint64(revision), nil), func(commit *stream.Commit) {
				ruleset, _ := store.Apply(commit.Update)
				if resumes && int(ruleset.Revision) < revision {
					t.Fatalf("seed %d: revision %d follows %d", seed, ruleset.Revision, revision)
				}
				revision, published = int(ruleset.Revision), append(published, ruleset)
			})
		}
		// Checked at the end, because later updates must not have changed them.
		for _, ruleset := range published {
			state := map[string]string{}
			for _, flag := range ruleset.Flags() {
				state[flag.Key] = string(ruleset.Flag(flag.Key).Source)
			}
			if !reflect.DeepEqual(state, h.states[ruleset.Revision]) || ruleset.Size() != len(state) {
				t.Fatalf("seed %d: revision %d has %v", seed, ruleset.Revision, state)
			}
		}
	}
}

func FuzzStream(f *testing.F) {
	f.Add(hello("") + snapshot(1, everybody) + change(2, nobody) + event("archive", "3-01", `{"revision": 3, "key": "f"}`))
	f.Add(": a\r\nevent: resync\r\ndata\r\n\r\n" + event("segment", "1", `{"revision": 1, "segment": {"key": "s"}}`))
	f.Add(event("segment", "", betaSegment) + event("segment_edit", "5-01", betaEdit))
	f.Fuzz(func(t *testing.T, text string) {
		whole, _ := readAll(strings.NewReader(text), 1_000)
		pieces, _ := readAll(iotest.OneByteReader(strings.NewReader(text)), 1_000)
		equal(t, pieces, whole)

		var store evaluation.Store
		err := play(strings.NewReader(text), stream.NewReceiver("", true, 0, nil), func(c *stream.Commit) { store.Apply(c.Update) })
		equal(t, err == io.EOF || err == io.ErrUnexpectedEOF || errors.Is(err, stream.ErrMalformed), true)
	})
}
