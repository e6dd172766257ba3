package bandera

import (
	"context"
	"net/http"
	"sync"
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/stream"
	"bandera.example/sdk/internal/transport"
)

// A session is one stream, from its dial to its end. Except for the acknowledgements, its members
// belong to the watcher's goroutine.
type session struct {
	url    string
	ctx    context.Context
	cancel context.CancelFunc

	// As they were at the dial.
	eventID   string
	base      *evaluation.Ruleset // The ruleset at eventID. Nil once the receiver has its segments.
	snapshots uint64

	receiver *stream.Receiver // Nil until the stream carries the client's flags.
	id       string
	isCutOff bool
	expiry   int64

	mutex            sync.Mutex
	acknowledgements stream.Acknowledgements
	added            signal
}

// read passes the messages of the stream to receive, and returns the error that ends it.
func (s *session) read(c *Client, receive func(stream.Message)) error {
	events, err := c.nodes.Open(s.ctx, s.url, s.eventID)
	if err != nil {
		return err
	}
	defer events.Close()
	for isFirst := true; ; isFirst = false {
		event, err := events.Next()
		if err != nil {
			return err
		}
		message, err := stream.Decode(event)
		if err != nil {
			return err
		}
		if id := message.Status.Stream; isFirst && id != "" {
			c.spawn(func() { s.runAcknowledger(events, id) })
		}
		receive(message)
	}
}

// acknowledge notes that evaluations include a revision.
func (s *session) acknowledge(revision uint64, isUrgent bool) {
	s.mutex.Lock()
	s.acknowledgements.Add(revision, isUrgent, time.Now())
	s.mutex.Unlock()
	s.added.raise()
}

func (s *session) runAcknowledger(events *transport.Stream, id string) {
	for s.ctx.Err() == nil {
		s.mutex.Lock()
		now := time.Now()
		due, isPending := s.acknowledgements.Due()
		if !isPending || now.Before(due) {
			s.mutex.Unlock()
			waitFor[struct{}](s.ctx, s.added, due, isPending)
			continue
		}
		revision, oldest := s.acknowledgements.Take(now)
		s.mutex.Unlock()

		err := events.Acknowledge(s.ctx, id, revision, oldest)
		status := transport.StatusOf(err)
		s.mutex.Lock()
		if err != nil && (status/100 != 4 || status == http.StatusMisdirectedRequest) {
			s.acknowledgements.Retry(oldest)
		} else {
			s.acknowledgements.Answered()
		}
		s.mutex.Unlock()
	}
}

// waitFor returns the next value of a channel, unless ctx ends or an optional deadline passes.
func waitFor[T any](ctx context.Context, channel <-chan T, deadline time.Time, hasDeadline bool) (value T, ok bool) {
	var timeout <-chan time.Time
	if hasDeadline {
		timer := time.NewTimer(time.Until(deadline))
		defer timer.Stop()
		timeout = timer.C
	}
	select {
	case value, ok = <-channel:
	case <-timeout:
	case <-ctx.Done():
	}
	return value, ok
}
