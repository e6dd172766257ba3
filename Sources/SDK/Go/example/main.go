// Example is a small service whose search is behind a flag.
//
// It answers GET /search?user=ID on 127.0.0.1:$PORT, and the middleware reports latency and errors, so that
// a guardrail can roll the flag back. FLAG names the flag, and FAIL_VARIANT a variation that fails.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	bandera "bandera.example/sdk"
)

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	flags, err := bandera.FromEnvironment()
	if err != nil {
		return err
	}
	defer flags.Close()
	starting, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if _, err := flags.WaitUntilReady(starting); err != nil {
		log.Print("starting with defaults: ", err)
	}

	mux := http.NewServeMux()
	mux.Handle("/search", &search{
		flags:   flags,
		engine:  bandera.StringFlag{Key: variable("FLAG", "new_search"), Default: "words"},
		failing: os.Getenv("FAIL_VARIANT"),
	})
	handler := bandera.Middleware{Client: flags, User: userOf}.Wrap(mux)
	address := net.JoinHostPort("127.0.0.1", variable("PORT", "8080"))
	return serve(ctx, &http.Server{Addr: address, Handler: handler, ReadHeaderTimeout: 10 * time.Second})
}

// serve runs a server until ctx ends, and then lets its requests finish.
func serve(ctx context.Context, server *http.Server) error {
	failed := make(chan error, 1)
	go func() { failed <- server.ListenAndServe() }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
	}
	stopping, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	return server.Shutdown(stopping)
}

func userOf(r *http.Request) bandera.EvaluationContext {
	return bandera.EvaluationContext{TargetingKey: r.URL.Query().Get("user")}
}

type search struct {
	flags   *bandera.Client
	engine  bandera.StringFlag
	failing string
}

func (s *search) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	engine := s.engine.Details(s.flags, bandera.FromContext(r.Context()))
	results, err := s.find(engine)

	answer := map[string]any{"variant": engine.Variant, "revision": engine.Revision, "results": results}
	w.Header().Set("Content-Type", "application/json")
	if err != nil {
		answer["error"] = err.Error()
		w.WriteHeader(http.StatusInternalServerError)
	}
	if err := json.NewEncoder(w).Encode(answer); err != nil {
		log.Print(err)
	}
}

func (s *search) find(engine bandera.Details[string]) ([]string, error) {
	if s.failing != "" && engine.Variant == s.failing {
		return nil, errors.New("the search has failed")
	}
	return []string{"ranked by " + engine.Value}, nil
}

func variable(name, fallback string) string {
	if value := os.Getenv(name); value != "" {
		return value
	}
	return fallback
}
