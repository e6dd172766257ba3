package bandera

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"bandera.example/sdk/internal/connection"
	"bandera.example/sdk/internal/stream"
	"bandera.example/sdk/internal/transport"
)

var (
	errCutOff   = errors.New("the node is cut off from the cluster")
	errTooLarge = fmt.Errorf("%w: more than %d flags and segments", stream.ErrMalformed, stream.DefinitionsMax)
)

// A watcher carries out a connection plan, and gives the client the changes of the current stream.
// One goroutine owns its members; the goroutines of requests send it functions to run.
type watcher struct {
	client       *Client
	environment  string
	keepsStandby bool
	plan         *connection.Plan
	inbox        chan func()
	ctx          context.Context // Ends the watcher, but not its streams.
	stop         context.CancelFunc

	current       *session // Carries the client's flags, or is nil.
	snapshots     uint64
	needsSnapshot bool // Set from an unusable edit until the next snapshot.
	trouble       trouble

	warnedExpiry int64
	warnedAt     time.Time
}

func newWatcher(c *Client, config Config) *watcher {
	settings := connection.Settings{
		URLs:          config.URLs,
		Remembered:    c.view.Load().urls,
		Region:        config.Region,
		Discovers:     !config.DisableDiscovery,
		HomeStableFor: config.HomeStableFor,
	}
	ctx, stop := context.WithCancel(c.ctx)
	return &watcher{
		ctx:          ctx,
		stop:         stop,
		client:       c,
		environment:  config.Environment,
		keepsStandby: !config.DisableStandby && config.HTTPClient == nil,
		plan:         connection.NewPlan(settings, newRandom()),
		inbox:        make(chan func()),
	}
}

func (w *watcher) run() {
	for w.ctx.Err() == nil {
		staleAt := w.announceStaleness()
		action := w.plan.Next(time.Now())
		switch {
		case action.Dial != "":
			w.dial(action.Dial)
		case action.Probe != "":
			w.probe(action.Probe)
		default:
			until := action.Until
			if until.IsZero() || !staleAt.IsZero() && staleAt.Before(until) {
				until = staleAt
			}
			if input, ok := waitFor(w.ctx, w.inbox, until, !until.IsZero()); ok {
				input()
			}
		}
	}
}

// post has the watcher's goroutine run input, unless ctx or the watcher ends first.
func (w *watcher) post(ctx context.Context, input func()) {
	select {
	case w.inbox <- func() {
		if ctx.Err() == nil {
			input()
		}
	}:
	case <-ctx.Done():
	case <-w.ctx.Done():
	}
}

// hurry connects now, unless the stream works. After a suspend, the timer of a silent stream is late.
func (w *watcher) hurry() {
	if w.current != nil && w.current.events.IsSilent() {
		w.end(w.current, transport.ErrSilent)
	}
	if !w.isInSync() {
		w.plan.Hurry()
	}
}

func (w *watcher) dial(url string) {
	s := &session{url: url, snapshots: w.snapshots}
	if v := w.client.view.Load(); !w.needsSnapshot {
		s.eventID, s.base = v.eventID, v.ruleset
	}
	s.ctx, s.cancel = context.WithCancel(w.client.ctx)
	w.client.spawn(func() {
		err := s.read(w.client, func(message stream.Message, heardAt time.Time) {
			w.post(s.ctx, func() {
				s.heardAt = heardAt
				if err := w.receive(s, message); err != nil {
					w.end(s, err)
				}
			})
		})
		w.post(s.ctx, func() { w.end(s, err) })
	})
}

func (w *watcher) probe(url string) {
	ctx, streamID := w.client.ctx, ""
	if w.current != nil && w.current.url == url {
		streamID = w.current.id
	}
	w.client.spawn(func() {
		topology, roundTrip, err := w.client.nodes.Topology(ctx, url, streamID)
		w.post(ctx, func() {
			if err != nil {
				w.plan.ProbeFailed(url)
			} else {
				w.plan.Probed(url, topology, roundTrip, time.Now())
			}
			if w.current != nil && w.current.url == url {
				w.current.isProbed = true
			}
			w.client.update(w.describe)
		})
	})
}

// receive handles a message. An error ends the session.
func (w *watcher) receive(s *session, message stream.Message) error {
	if s != w.current {
		if message.Status.IsStale && w.client.view.Load().ruleset != nil {
			return errCutOff
		}
		if !w.adopt(s, message.Status) {
			s.cancel()
			return nil
		}
	}
	if message.Kind == stream.Hello || message.Kind == stream.Heartbeat {
		w.hear(s, message)
		return nil
	}
	commit, err := s.receiver.Receive(message)
	if commit != nil {
		return w.commit(s, commit)
	}
	if err == nil && w.isInSync() {
		w.client.update(w.describe)
	}
	return err
}

// adopt reports whether a session that has just answered replaces the current one.
func (w *watcher) adopt(s *session, hello stream.Status) bool {
	if s.snapshots != w.snapshots {
		// The stream continues another ruleset than the client now has.
		w.plan.Abandoned(s.url)
		return false
	}
	if !w.plan.Connected(s.url, hello.Node, hello.Region, time.Now()) {
		return false
	}
	if w.current != nil {
		w.current.cancel()
	}
	w.dropStandby()
	var floor uint64
	if v := w.client.view.Load(); v.eventID != s.eventID {
		floor = v.revision()
	}
	w.current, s.receiver = s, stream.NewReceiver(w.environment, s.eventID != "", floor, s.base)
	s.base = nil
	var acknowledger *acknowledger
	if hello.Stream != "" {
		acknowledger = w.client.startAcknowledger(s.ctx, s.events, hello.Stream)
	}
	w.client.update(func(v *view) {
		v.node, v.acknowledger = Node{s.url, hello.Node, hello.Region}, acknowledger
		w.describe(v)
	})
	return true
}

// hear handles a hello or a heartbeat.
func (w *watcher) hear(s *session, message stream.Message) {
	if message.Kind == stream.Hello {
		s.id, s.expiry = message.Status.Stream, message.Status.Expiry
	}
	s.isCutOff = message.Status.IsStale
	w.plan.SetCutOff(s.isCutOff)
	if !s.isCutOff {
		w.client.clock.correct(message.Status.Time, message.Kind == stream.Hello)
	}
	w.checkExpiry(s.expiry)
	var ended []ErrorCode
	if w.isInSync() {
		ended = w.endTrouble(true)
	}
	w.client.update(w.describe, ended...)
}

func (w *watcher) commit(s *session, commit *stream.Commit) error {
	v := w.client.view.Load()
	var ended []ErrorCode
	switch {
	case v.ruleset != nil && v.ruleset.Size() > stream.DefinitionsMax && !commit.IsSnapshot:
		return errTooLarge
	case !s.isCutOff:
		ended = w.endTrouble(commit.ID != v.eventID)
	case v.ruleset != nil && commit.IsSnapshot:
		return errCutOff
	}
	if commit.IsSnapshot {
		w.snapshots++
		w.needsSnapshot = false
	}
	w.client.publish(commit.Update, commit.ID, w.describe, ended...)
	if v.acknowledger != nil {
		v.acknowledger.add(commit)
	}
	if w.keepsStandby && !s.hasStandby {
		s.hasStandby = true
		w.client.spawn(func() { w.keepStandby(s.ctx) })
	}
	return nil
}

// end closes a session that has failed, or that its node has ended.
func (w *watcher) end(s *session, cause error) {
	s.cancel()
	w.needsSnapshot = w.needsSnapshot || errors.Is(cause, stream.ErrUnusableEdit)
	w.plan.Failed(s.url, transport.RetryAfter(cause), time.Now())
	wasCurrent, urls := s == w.current, w.plan.URLs()
	if wasCurrent {
		w.current = nil
	}
	var problem *Error
	// Nodes and proxies end streams routinely, and a failed move costs nothing.
	if isRoutine := wasCurrent && cause == io.EOF || w.isInSync(); !isRoutine {
		problem = w.trouble.add(s.url, nodeError(s.url, cause), urls)
	}
	w.client.step(func() {
		w.client.replaceView(w.describe)
		if problem != nil {
			w.client.notifier.open(Failed, problem)
		}
	})
}
