package bandera

import (
	"context"
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/stream"
	"bandera.example/sdk/internal/transport"
)

// A session is one stream, from its dial to its end. Its members belong to the watcher's goroutine.
type session struct {
	url    string
	ctx    context.Context
	cancel context.CancelFunc

	// As they were at the dial.
	eventID   string
	base      *evaluation.Ruleset // The ruleset at eventID. Nil once the receiver has its segments.
	snapshots uint64

	events     *transport.Stream // Set before the first message.
	heardAt    time.Time         // When the latest message was read.
	receiver   *stream.Receiver  // Nil until the stream carries the client's flags.
	id         string
	isCutOff   bool
	expiry     int64
	hasStandby bool // Whether keepStandby runs.
	isProbed   bool // Whether its node was asked for the other nodes.
}

// read passes the messages of the stream to receive, and returns the error that ends it.
func (s *session) read(c *Client, receive func(message stream.Message, heardAt time.Time)) (err error) {
	if s.events, err = c.nodes.Open(s.ctx, s.url, s.eventID); err != nil {
		return err
	}
	defer s.events.Close()
	for {
		event, heardAt, err := s.events.Next()
		if err != nil {
			return err
		}
		message, err := stream.Decode(event)
		if err != nil {
			return err
		}
		receive(message, heardAt)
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
