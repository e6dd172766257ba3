package bandera

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// Servers and proxies often end a request after 30 seconds, and a report can wait for 5.
const defaultRequestTimeout = 20 * time.Second

// A Middleware reports the latency and the failure of each HTTP request, for every flag that its
// handler evaluates with [FromContext] or [EvaluationContext.In]. Repeated reads of a flag with the
// same user and variant count as one evaluation. It never changes a response or recovers a panic.
type Middleware struct {
	// Client is required.
	Client *Client
	// User returns the user of a request. If it is nil or panics, the request keeps the user that its
	// context has.
	User func(*http.Request) EvaluationContext
	// Timeout is the time after which a request whose response has not begun is reported as an error.
	// The request goes on. The default is 20 seconds.
	Timeout time.Duration
	// IsError reports whether a request has failed. By default, it has if it was aborted, or if the
	// status is 500 or more. A request is aborted if its handler panics while the client is connected, or
	// outlasts the deadline of its context or of its writes. The status is 499 if the client has left
	// before the response.
	IsError func(r *http.Request, status int, aborted bool) bool
}

// Wrap returns a handler that calls next. It panics if the middleware has no client.
func (m Middleware) Wrap(next http.Handler) http.Handler {
	if m.Client == nil {
		panic("bandera: Middleware.Client is nil")
	}
	if m.Timeout <= 0 {
		m.Timeout = defaultRequestTimeout
	}
	return &measuredHandler{Middleware: m, next: next}
}

type measuredHandler struct {
	Middleware
	next    http.Handler
	logging sync.Once
}

func (h *measuredHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	start, user := time.Now(), FromContext(r.Context())
	noted := &request{client: h.Client, outer: user.request}
	if h.User != nil {
		h.attempt(func() { user = h.User(r) })
	}
	user.request = noted
	r = r.WithContext(context.WithValue(r.Context(), contextKey{}, user))

	response := newStatusWriter(r.Context(), w)
	timer := time.AfterFunc(h.Timeout, func() {
		if !response.hasBegun() {
			noted.report(time.Since(start), true)
		}
	})
	hasReturned := false
	defer func() {
		timer.Stop()
		// A proxy panics with http.ErrAbortHandler when the client leaves during the response.
		aborted := response.hasTimedOut() || !hasReturned && !response.hasLostClient()
		status := response.status()
		hasFailed := aborted || status >= http.StatusInternalServerError
		if h.IsError != nil {
			h.attempt(func() { hasFailed = h.IsError(r, status, aborted) })
		}
		noted.report(time.Since(start), hasFailed)
		noted.end()
	}()
	h.next.ServeHTTP(response, r)
	hasReturned = true
}

// attempt keeps a panic in one of the middleware's functions from the request.
func (h *measuredHandler) attempt(call func()) {
	defer func() {
		if cause := recover(); cause != nil {
			h.logging.Do(func() {
				h.Client.log.Error(fmt.Sprint("bandera: Middleware.User or Middleware.IsError panicked: ", cause))
			})
		}
	}()
	call()
}
