package tests

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	bandera "bandera.example/sdk"
)

const (
	succeeded = "latency"
	failed    = "latency error"
)

func userOf(r *http.Request) user {
	return user{TargetingKey: r.URL.Query().Get("user"), Company: "globex", Attributes: object{"team": "red"}}
}

// A site is a server behind a middleware. Each request reads the flag f before its handler runs.
type site struct {
	*httptest.Server
	flags *bandera.InMemory
	ended chan struct{}
}

func newSite(t *testing.T, m bandera.Middleware, handler http.HandlerFunc, options ...func(*http.Server)) *site {
	s := &site{flags: bandera.NewInMemory(), ended: make(chan struct{}, 100)}
	s.flags.Set("f", true)
	m.Client, m.User = s.flags.Client, userOf
	wrapped := m.Wrap(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.flags.IsEnabled("f", bandera.FromContext(r.Context()))
		handler(w, r)
	}))
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() { s.ended <- struct{}{} }()
		wrapped.ServeHTTP(w, r)
	}))
	s.Config.ErrorLog = quiet
	for _, option := range options {
		option(s.Config)
	}
	s.Start()
	t.Cleanup(s.Close)
	return s
}

// get returns the status and the body of a response, or "cut".
func (s *site) get(ctx context.Context, path string) string {
	request, _ := http.NewRequestWithContext(ctx, http.MethodGet, s.URL+path, nil)
	response, err := s.Client().Do(request)
	if err != nil {
		return "cut"
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return "cut"
	}
	return fmt.Sprint(response.StatusCode, " ", string(body))
}

// reported waits for the end of a request, and returns the names of all events.
func (s *site) reported(t *testing.T) string {
	receive(t, s.ended)
	var names []string
	for _, event := range s.flags.Events() {
		names = append(names, event.Name)
	}
	return strings.Join(names, " ")
}

func answering(statuses ...int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		for _, status := range statuses {
			w.WriteHeader(status)
		}
	}
}

// serveOnce sends one request through a middleware, without a server.
func serveOnce(m bandera.Middleware, handler func(context.Context, http.ResponseWriter)) {
	m.Wrap(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { handler(r.Context(), w) })).
		ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/?user=ana", nil))
}

func TestServerErrorsAndPanicsAreErrors(t *testing.T) {
	only404 := func(_ *http.Request, status int, _ bool) bool { return status == 404 }
	for _, c := range []struct {
		isError          func(*http.Request, int, bool) bool
		handler          http.HandlerFunc
		response, events string
	}{
		{nil, answering(), "200 ", succeeded},
		{nil, answering(499, 500), "499 ", succeeded},
		{nil, answering(103, 500), "500 ", failed},
		{nil, func(http.ResponseWriter, *http.Request) { panic("broken") }, "cut", failed},
		{nil, func(w http.ResponseWriter, _ *http.Request) { w.(http.Flusher).Flush(); panic("late") }, "cut", failed},
		{nil, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "a"); w.WriteHeader(500) }, "200 a", succeeded},
		{nil, func(w http.ResponseWriter, _ *http.Request) {
			io.Copy(w, iotest.ErrReader(io.ErrClosedPipe))
			w.WriteHeader(502)
			io.Copy(w, iotest.HalfReader(strings.NewReader("gateway")))
		}, "502 gateway", failed},
		{only404, answering(404), "404 ", failed},
		{only404, answering(503), "503 ", succeeded},
	} {
		s := newSite(t, bandera.Middleware{IsError: c.isError}, c.handler)
		equal(t, []string{s.get(patiently(t), "/"), s.reported(t)}, []string{c.response, c.events})
	}
}

func TestAHangingRequestIsAnErrorOnce(t *testing.T) {
	flags, ctx := bandera.NewInMemory(), patiently(t)
	flags.Set("f", true)
	// On a busy machine, a timeout can pass before the handler has read its flag.
	for timeout := 10 * time.Millisecond; len(flags.Events()) == 0 && ctx.Err() == nil; timeout *= 2 {
		serveOnce(bandera.Middleware{Client: flags.Client, Timeout: timeout}, func(ctx context.Context, w http.ResponseWriter) {
			flags.IsEnabled("f", bandera.FromContext(ctx))
			time.Sleep(2 * timeout)
			flags.IsEnabled("f", bandera.FromContext(ctx))
		})
		if events := flags.Events(); len(events) < 2 {
			flags.ClearRecords()
		} else {
			equal(t, events[0].Value >= float64(timeout.Milliseconds()), true)
		}
	}
	events := flags.Events()
	equal(t, []any{len(events), events[1].Name, len(flags.Evaluations())}, []any{2, "error", 1})
}

func TestStreamsAndHijackedConnectionsOutlastTheTimeout(t *testing.T) {
	for _, begin := range []func(http.ResponseWriter) func() error{
		func(w http.ResponseWriter) func() error {
			w.(http.Flusher).Flush()
			return w.(interface{ FlushError() error }).FlushError
		},
		func(w http.ResponseWriter) func() error {
			connection, _, _ := w.(http.Hijacker).Hijack()
			fmt.Fprint(connection, "HTTP/1.1 200 OK\r\n\r\n")
			return connection.Close
		},
	} {
		// On a busy machine, a timeout can pass before the response has begun.
		for timeout, isInTime := 10*time.Millisecond, false; !isInTime; timeout *= 2 {
			start, begun, begin, duration := time.Now(), make(chan time.Duration, 1), begin, 2*timeout
			s := newSite(t, bandera.Middleware{Timeout: timeout}, func(w http.ResponseWriter, _ *http.Request) {
				defer begin(w)()
				begun <- time.Since(start)
				time.Sleep(duration)
			})
			equal(t, s.get(patiently(t), "/"), "200 ")
			if isInTime = receive(t, begun) < timeout; isInTime {
				equal(t, s.reported(t), succeeded)
			}
		}
	}
}

func TestAClientThatLeavesIsNoError(t *testing.T) {
	abort := func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
	only499 := func(_ *http.Request, status int, _ bool) bool { return status == 499 }
	for _, c := range []struct {
		isError       func(*http.Request, int, bool) bool
		before, after http.HandlerFunc
		events        string
	}{
		{nil, answering(), answering(), succeeded},
		{nil, answering(), answering(500), succeeded},
		{nil, answering(), abort, succeeded},
		{nil, answering(200), abort, succeeded},
		{nil, answering(500), answering(), failed},
		{only499, answering(), answering(), failed},
		{only499, answering(), answering(500), failed},
	} {
		c := c
		ctx, leave := context.WithCancel(patiently(t))
		s := newSite(t, bandera.Middleware{Timeout: patience, IsError: c.isError}, func(w http.ResponseWriter, r *http.Request) {
			closed := w.(http.CloseNotifier).CloseNotify()
			c.before(w, r)
			leave()
			<-closed
			<-r.Context().Done()
			c.after(w, r)
		})
		equal(t, []string{s.get(ctx, "/"), s.reported(t)}, []string{"cut", c.events})
	}
}

func TestTheTimeoutOfAnOuterHandlerIsAnError(t *testing.T) {
	for _, before := range []http.HandlerFunc{answering(), answering(200)} {
		before, answered := before, make(chan struct{})
		s := newSite(t, bandera.Middleware{Timeout: patience}, func(w http.ResponseWriter, r *http.Request) {
			before(w, r)
			<-answered
		}, func(server *http.Server) {
			server.Handler = http.TimeoutHandler(server.Handler, time.Millisecond, "late")
		})
		response := s.get(patiently(t), "/")
		close(answered)
		equal(t, []string{response, s.reported(t)}, []string{"503 late", failed})
	}
}

func TestTheServersWriteTimeoutIsAnError(t *testing.T) {
	// The server buffers a short response, so that its write fails only after the handler has returned.
	for _, size := range []int{0, 1, 1 << 20} {
		body, connections := make([]byte, size), make(chan net.Conn, 1)
		s := newSite(t, bandera.Middleware{Timeout: patience}, func(w http.ResponseWriter, _ *http.Request) {
			time.Sleep(20 * time.Millisecond)
			// On a busy machine, the timer of the deadline can fire after that of the sleep.
			for connection := <-connections; ; time.Sleep(time.Millisecond) {
				if _, err := connection.Write(nil); err != nil {
					break
				}
			}
			w.Write(body)
		}, func(server *http.Server) {
			server.WriteTimeout = 10 * time.Millisecond
			server.ConnContext = func(ctx context.Context, connection net.Conn) context.Context {
				connections <- connection
				return ctx
			}
		})
		equal(t, []string{s.get(patiently(t), "/"), s.reported(t)}, []string{"cut", failed})
	}
}

func TestAHijackedConnectionOutlastsTheServersTimeouts(t *testing.T) {
	s := newSite(t, bandera.Middleware{Timeout: patience}, func(w http.ResponseWriter, _ *http.Request) {
		connection, _, _ := w.(http.Hijacker).Hijack()
		defer connection.Close()
		time.Sleep(20 * time.Millisecond)
		fmt.Fprint(connection, "HTTP/1.1 200 OK\r\n\r\n")
	}, func(server *http.Server) { server.WriteTimeout = 10 * time.Millisecond })
	equal(t, []string{s.get(patiently(t), "/"), s.reported(t)}, []string{"200 ", succeeded})
}

// A deadlineWriter has the method that servers have since Go 1.20. Its writes return err.
type deadlineWriter struct {
	http.ResponseWriter
	err error
}

func (w deadlineWriter) SetWriteDeadline(time.Time) error { return nil }

func (w deadlineWriter) Write(data []byte) (int, error) { return len(data), w.err }

func TestAHandlerCanReplaceTheWriteDeadline(t *testing.T) {
	for _, c := range []struct {
		deadline time.Time
		err      error
		events   int
	}{
		{time.Time{}, nil, 1},
		{time.Now().Add(time.Hour), nil, 1},
		{time.Now().Add(-time.Hour), nil, 2},
		{time.Time{}, io.ErrClosedPipe, 1},
		{time.Time{}, os.ErrDeadlineExceeded, 2},
	} {
		flags := bandera.NewInMemory()
		flags.Set("f", true)
		ctx := context.WithValue(context.Background(), http.ServerContextKey, &http.Server{WriteTimeout: 1})
		bandera.Middleware{Client: flags.Client}.Wrap(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			flags.IsEnabled("f", bandera.FromContext(r.Context()))
			if setter, ok := w.(interface{ SetWriteDeadline(time.Time) error }); ok {
				check(t, setter.SetWriteDeadline(c.deadline))
			}
			fmt.Fprint(w, "text")
		})).ServeHTTP(deadlineWriter{httptest.NewRecorder(), c.err}, httptest.NewRequest(http.MethodGet, "/", nil).WithContext(ctx))
		equal(t, len(flags.Events()), c.events)
	}
}

func TestConcurrentRequestsKeepTheirUsers(t *testing.T) {
	const count = 20
	var s *site
	var arrived sync.WaitGroup
	arrived.Add(count)
	s = newSite(t, bandera.Middleware{Timeout: patience}, func(w http.ResponseWriter, r *http.Request) {
		arrived.Done()
		arrived.Wait()
		done := make(chan bool)
		for _, u := range []user{bandera.FromContext(r.Context()), bandera.EvaluationContextOf(object{}).In(r.Context())} {
			go func(u user) { done <- s.flags.IsEnabled("f", u) }(u)
		}
		if <-done && <-done && r.URL.Query().Get("user") == "7" {
			w.WriteHeader(http.StatusInternalServerError)
		}
	})
	for i := 0; i < count; i++ {
		go s.get(patiently(t), fmt.Sprint("/?user=", i))
	}
	for i := 0; i < count; i++ {
		receive(t, s.ended)
	}
	seen := map[string]bool{}
	for _, event := range s.flags.Events() {
		seen[event.Name+event.User.TargetingKey] = true
	}
	equal(t, []any{len(s.flags.Evaluations()), len(seen), seen["error7"]}, []any{count, count + 1, true})
}

func TestARequestCountsEachUserOnceUpToALimit(t *testing.T) {
	flags, other := bandera.NewInMemory(), bandera.NewInMemory()
	flags.Set("f", true)
	other.Set("f", true)
	var kept user
	serveOnce(bandera.Middleware{Client: flags.Client, User: userOf}, func(ctx context.Context, _ http.ResponseWriter) {
		kept = bandera.FromContext(bandera.NewContext(ctx, user{TargetingKey: "0"}))
		flags.IsEnabled("f", kept)
		flags.IsEnabled("unknown", kept)
		other.IsEnabled("f", kept)
		for i := 0; i <= 1_000; i++ {
			flags.IsEnabled("f", user{TargetingKey: fmt.Sprint(i)}.In(ctx))
		}
	})
	flags.IsEnabled("f", kept)
	equal(t, []int{len(flags.Events()), len(flags.Evaluations()), len(other.Evaluations())}, []int{1_000, 1_003, 1})
}

func TestOnlyAContextWithoutAKeyIsCompleted(t *testing.T) {
	ctx := bandera.NewContext(context.Background(), user{TargetingKey: "ana", Plan: "PRO", Attributes: object{"a": 1, "b": 1}})
	equal(t, user{Region: "MX", Attributes: object{"b": 2}}.In(ctx),
		user{TargetingKey: "ana", Plan: "PRO", Region: "MX", Attributes: object{"a": 1, "b": 2}})
	equal(t, user{}.In(ctx).Attributes, object{"a": 1, "b": 1})
	equal(t, user{TargetingKey: "luis"}.In(ctx), user{TargetingKey: "luis"})
}

func TestEventsKeepWhatTheRequestHadBeforeARollback(t *testing.T) {
	n := newNode(t)
	client, stream := n.serve(t, n.config(), flag("f", `"bucket_by": "team", `+release))
	serveOnce(bandera.Middleware{Client: client, User: userOf, Timeout: patience}, func(ctx context.Context, w http.ResponseWriter) {
		u := bandera.FromContext(ctx)
		for _, team := range []int{1, 1, 2} {
			u.Attributes["team"] = team
			client.IsEnabled("f", u)
		}
		stream.text <- change(2, `{"key": "f", "status": "rolled_back"}`)
		check(t, client.WaitForRevision(patiently(t), 2))
		client.Track(bandera.Event{Name: bandera.EventClick, Flag: "f"}, u)
		w.WriteHeader(http.StatusInternalServerError)
	})
	all := n.flush(t, client)
	for _, row := range all.Usage {
		equal(t, row.Variant, "on")
	}
	counts := all.counts()
	equal(t, []uint64{counts["evaluations"], counts["latencies"], counts["errors"], counts["clicks"]}, []uint64{2, 2, 2, 1})
	equal(t, totals(all.Observations, func(o observation) string { return o.Unit + o.Event }), map[string]uint64{
		"1": 1, "1latency": 1, "1error": 1, "1$eligible_error": 1, "2": 1, "2latency": 1, "2error": 1, "2$eligible_error": 1,
	})
}

func TestAPanicInTheMiddlewaresFunctionsSparesTheRequest(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), everybody)
	serveOnce(bandera.Middleware{
		Client:  client,
		User:    func(*http.Request) user { panic("no session") },
		IsError: func(*http.Request, int, bool) bool { panic("broken") },
	}, func(ctx context.Context, w http.ResponseWriter) {
		client.IsEnabled("f", bandera.FromContext(ctx))
		w.WriteHeader(http.StatusInternalServerError)
	})
	equal(t, n.flush(t, client).counts()["errors"], 1)
}
