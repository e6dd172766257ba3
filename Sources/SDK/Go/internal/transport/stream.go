package transport

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"bandera.example/sdk/internal/stream"
)

const (
	silenceMax       = 5 * time.Second
	misdirectionsMax = 16
)

var errSilent = fmt.Errorf("the node was silent for %v", silenceMax)

// A Stream is the open response with a node's events.
type Stream struct {
	*stream.Reader

	client *Client
	node   string
	token  string
	body   *watchdog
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
		return nil, body.explain(err)
	}
	return s, nil
}

func (s *Stream) open(ctx context.Context, lastID string) error {
	request, err := s.client.newRequest(ctx, s.node+s.client.path+"/events", s.token, nil)
	if err != nil {
		return err
	}
	request.Header.Set("Accept", "text/event-stream")
	request.Header.Set("Accept-Encoding", "gzip")
	request.Header.Set("Bandera-Edits", "1")
	if lastID != "" {
		request.Header.Set("Last-Event-ID", lastID)
	}
	response, err := s.client.streams.RoundTrip(request)
	if err != nil {
		return err
	}
	s.body.source = response.Body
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
	s.Reader = stream.NewReader(body, stream.EventBytesMax)
	return nil
}

// Close ends the stream.
func (s *Stream) Close() { s.body.close() }

// Acknowledge tells the node of the stream with an ID that evaluations include a revision, and the
// older ones from a moment on.
func (s *Stream) Acknowledge(ctx context.Context, id string, revision uint64, since time.Time) error {
	via, url := s.client.acknowledgements, s.node+s.client.path+"/acknowledgements"
	for attempt := 0; ; attempt++ {
		body, err := json.Marshal(map[string]any{
			"stream": id, "revision": revision, "delay_ms": time.Since(since).Milliseconds(),
		})
		if err == nil {
			_, err = s.client.exchange(ctx, via, s.token, call{url: url, body: body})
		}
		if StatusOf(err) != http.StatusMisdirectedRequest || attempt == misdirectionsMax {
			return err
		}
		via.CloseIdleConnections()
	}
}

// A watchdog cancels a request whose response is silent. The time between two reads does not count,
// because the client spends it.
type watchdog struct {
	source   io.ReadCloser // Nil until the response has started.
	cancel   context.CancelFunc
	timer    *time.Timer
	hasFired atomic.Bool
}

func newWatchdog(ctx context.Context) (context.Context, *watchdog) {
	w := new(watchdog)
	ctx, w.cancel = context.WithCancel(ctx)
	w.timer = time.AfterFunc(silenceMax, func() {
		w.hasFired.Store(true)
		w.cancel()
	})
	return ctx, w
}

func (w *watchdog) Read(buffer []byte) (int, error) {
	w.timer.Reset(silenceMax)
	count, err := w.source.Read(buffer)
	w.timer.Stop()
	return count, w.explain(err)
}

func (w *watchdog) explain(err error) error {
	if err != nil && w.hasFired.Load() {
		return errSilent
	}
	return err
}

func (w *watchdog) close() {
	w.timer.Stop()
	w.cancel()
	if w.source != nil {
		w.source.Close()
	}
}
