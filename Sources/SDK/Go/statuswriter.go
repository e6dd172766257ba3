package bandera

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"sync/atomic"
	"time"
)

const statusClientClosedRequest = 499

// A statusWriter notes the status and the timeout of a response, and keeps the optional methods of its writer.
type statusWriter struct {
	http.ResponseWriter
	ctx      context.Context
	written  atomic.Int32              // The status, or 0 before the response begins.
	deadline atomic.Pointer[time.Time] // The deadline of writes, or the zero time.
}

func newStatusWriter(ctx context.Context, inner http.ResponseWriter) *statusWriter {
	// The server writes a short response after the handler has returned, so only the clock shows its timeout.
	var deadline time.Time
	if server, ok := ctx.Value(http.ServerContextKey).(*http.Server); ok && server.WriteTimeout > 0 {
		deadline = time.Now().Add(server.WriteTimeout)
	}
	w := &statusWriter{ResponseWriter: inner, ctx: ctx}
	w.deadline.Store(&deadline)
	return w
}

// hasLostClient is also true after a write has timed out.
func (w *statusWriter) hasLostClient() bool { return w.ctx.Err() == context.Canceled }

// hasTimedOut is false for a hijacked connection, which has its own deadlines.
func (w *statusWriter) hasTimedOut() bool {
	deadline := w.deadline.Load()
	return w.status() != http.StatusSwitchingProtocols &&
		(w.ctx.Err() == context.DeadlineExceeded || !deadline.IsZero() && !time.Now().Before(*deadline))
}

// noteTimeout returns the error of a write. An outer handler may have set an earlier deadline.
func (w *statusWriter) noteTimeout(err error) error {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		now := time.Now()
		w.deadline.Store(&now)
	}
	return err
}

func (w *statusWriter) begin(status int) {
	if !w.hasBegun() {
		w.written.CompareAndSwap(0, int32(w.received(status)))
	}
}

// received returns the status that counts for a response that begins now.
func (w *statusWriter) received(status int) int {
	if w.hasLostClient() {
		return statusClientClosedRequest
	}
	return status
}

func (w *statusWriter) hasBegun() bool { return w.written.Load() != 0 }

func (w *statusWriter) status() int {
	if w.hasBegun() {
		return int(w.written.Load())
	}
	return w.received(http.StatusOK)
}

func (w *statusWriter) WriteHeader(status int) {
	w.ResponseWriter.WriteHeader(status)
	if status >= http.StatusOK || status == http.StatusSwitchingProtocols {
		w.begin(status)
	}
}

func (w *statusWriter) Write(data []byte) (int, error) {
	w.begin(http.StatusOK)
	count, err := w.ResponseWriter.Write(data)
	return count, w.noteTimeout(err)
}

// ReadFrom lets the server send files without copying them.
func (w *statusWriter) ReadFrom(source io.Reader) (int64, error) {
	if w.hasBegun() {
		count, err := io.Copy(w.ResponseWriter, source)
		return count, w.noteTimeout(err)
	}
	// Only the first byte begins the response, and the source may fail or hang before it.
	return io.Copy(struct{ io.Writer }{w}, source)
}

// Unwrap is for http.ResponseController.
func (w *statusWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w *statusWriter) Flush() { _ = w.FlushError() }

// FlushError is for http.ResponseController.
func (w *statusWriter) FlushError() error {
	flusher, ok := unwrapTo[http.Flusher](w.ResponseWriter)
	if !ok {
		return http.ErrNotSupported
	}
	w.begin(http.StatusOK)
	if failable, ok := flusher.(interface{ FlushError() error }); ok {
		return w.noteTimeout(failable.FlushError())
	}
	flusher.Flush()
	return nil
}

// SetWriteDeadline is for http.ResponseController.
func (w *statusWriter) SetWriteDeadline(deadline time.Time) error {
	setter, ok := unwrapTo[interface{ SetWriteDeadline(time.Time) error }](w.ResponseWriter)
	if !ok {
		return http.ErrNotSupported
	}
	err := setter.SetWriteDeadline(deadline)
	if err == nil {
		w.deadline.Store(&deadline)
	}
	return err
}

func (w *statusWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	hijacker, ok := unwrapTo[http.Hijacker](w.ResponseWriter)
	if !ok {
		return nil, nil, http.ErrNotSupported
	}
	connection, buffer, err := hijacker.Hijack()
	if err == nil {
		w.begin(http.StatusSwitchingProtocols)
	}
	return connection, buffer, err
}

// CloseNotify is deprecated, but Gin's streams panic without it.
func (w *statusWriter) CloseNotify() <-chan bool {
	if notifier, ok := unwrapTo[http.CloseNotifier](w.ResponseWriter); ok {
		return notifier.CloseNotify()
	}
	return nil
}

// unwrapTo returns the outermost writer that is a T.
func unwrapTo[T any](w http.ResponseWriter) (T, bool) {
	for {
		found, ok := w.(T)
		wrapper, isWrapper := w.(interface{ Unwrap() http.ResponseWriter })
		if ok || !isWrapper {
			return found, ok
		}
		w = wrapper.Unwrap()
	}
}
