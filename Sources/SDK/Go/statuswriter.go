package bandera

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"sync/atomic"
)

// A statusWriter notes the status of a response, and keeps the optional methods of its writer.
type statusWriter struct {
	http.ResponseWriter
	written atomic.Int32 // The status, or 0 before the response begins.
}

func (w *statusWriter) begin(status int) { w.written.CompareAndSwap(0, int32(status)) }

func (w *statusWriter) hasBegun() bool { return w.written.Load() != 0 }

func (w *statusWriter) status() int {
	if w.hasBegun() {
		return int(w.written.Load())
	}
	return http.StatusOK
}

func (w *statusWriter) WriteHeader(status int) {
	w.ResponseWriter.WriteHeader(status)
	if status >= http.StatusOK || status == http.StatusSwitchingProtocols {
		w.begin(status)
	}
}

func (w *statusWriter) Write(data []byte) (int, error) {
	w.begin(http.StatusOK)
	return w.ResponseWriter.Write(data)
}

// ReadFrom lets the server send files without copying them.
func (w *statusWriter) ReadFrom(source io.Reader) (int64, error) {
	if w.hasBegun() {
		return io.Copy(w.ResponseWriter, source)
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
		return failable.FlushError()
	}
	flusher.Flush()
	return nil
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
