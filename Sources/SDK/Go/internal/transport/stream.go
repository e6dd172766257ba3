package transport

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"bandera.example/sdk/internal/stream"
)

// A Stream is the open response with a node's events.
type Stream struct {
	client *Client
	node   string
	token  string
	body   *watchdog

	reader  *stream.Reader
	eventAt time.Time // When the last event was read, or zero.
}

// Open requests the events after lastID, or a snapshot if that is empty. It reads the token again.
func (c *Client) Open(ctx context.Context, node, lastID string) (*Stream, error) {
	token, err := c.tokens.read(ctx)
	if err != nil {
		return nil, err
	}
	ctx, body := newWatchdog(ctx)
	s := &Stream{client: c, node: node, token: token, body: body}
	if err := s.open(ctx, lastID); err != nil {
		s.Close()
		if body.isSilent() {
			err = ErrSilent
		}
		return nil, err
	}
	return s, nil
}

func (s *Stream) open(ctx context.Context, lastID string) error {
	request, err := s.client.newRequest(ctx, s.node+s.client.path+"/events", s.token, nil)
	if err != nil {
		return err
	}
	request.Close = true
	s.client.subscriber.addTo(request.Header)
	request.Header.Set("Accept", "text/event-stream")
	request.Header.Set("Accept-Encoding", "gzip")
	request.Header.Set("Bandera-Edits", "1")
	if lastID != "" {
		request.Header.Set("Last-Event-ID", lastID)
	}
	response, err := s.client.streams.RoundTrip(request)
	if err != nil {
		return s.client.explain(err)
	}
	if s.body.source = response.Body; !s.body.hear() {
		return ErrSilent
	}
	var body io.Reader = s.body
	if response.Header.Get("Content-Encoding") == "gzip" {
		if body, err = gzip.NewReader(body); err != nil {
			return err
		}
	}
	if response.StatusCode != http.StatusOK {
		return newStatusError(response, body, s.token)
	}
	if !strings.HasPrefix(response.Header.Get("Content-Type"), "text/event-stream") {
		return fmt.Errorf("%w: the response is not an event stream", stream.ErrMalformed)
	}
	s.reader = stream.NewReader(body, stream.EventBytesMax)
	s.reader.OnComment = func() error {
		// The bytes of a large event show that the node is alive, but a comment can come from a proxy.
		if !s.eventAt.IsZero() && Age(s.eventAt) > SilenceMax {
			return ErrSilent
		}
		return nil
	}
	return nil
}

// Next returns the next event, and when its last bytes were read from the connection.
func (s *Stream) Next() (stream.Event, time.Time, error) {
	event, err := s.reader.Next()
	s.eventAt = *s.body.heardAt.Load()
	return event, s.eventAt, err
}

// Close ends the stream.
func (s *Stream) Close() { s.body.close() }

// IsSilent reports whether the stream has paused for longer than SilenceMax.
func (s *Stream) IsSilent() bool { return s.body.isSilent() }

// Acknowledge sends an acknowledgement of the stream with an ID. A repetition uses a new connection,
// which a load balancer can give to another node.
func (s *Stream) Acknowledge(ctx context.Context, id string, acknowledgement stream.Acknowledgement, isRepetition bool) error {
	request := call{via: s.client.calls, url: s.node + s.client.path + "/acknowledgements"}
	request.body, _ = json.Marshal(struct { // Strings and integers cannot fail.
		Stream string `json:"stream"`
		stream.Acknowledgement
	}{id, acknowledgement})
	if isRepetition {
		request.via.CloseIdleConnections()
		_, request.closes = request.via.(*borrowedRoute) // Its next repetition gets a new one.
	}
	_, err := s.client.exchange(ctx, s.token, request)
	return err
}
