package bandera

import (
	"errors"
	"net/http"
	"sort"
	"strings"
	"time"

	"bandera.example/sdk/internal/transport"
)

const causesMax = 3

// trouble is what has become of each attempt to connect since the client was last live. It performs
// no I/O.
type trouble struct {
	failures map[string]*Error // By URL.
	failedAt map[string]time.Time
	// answer is the last failure in which a node has answered. It says more than any other.
	answer *Error
}

// add notes a failure at one of the URLs, and returns the problem to tell, or nil: a node's answer
// at once, and that no node is reachable after all were tried.
func (t *trouble) add(url string, failure *Error, urls []string) *Error {
	if t.failures == nil {
		t.failures, t.failedAt = map[string]*Error{}, map[string]time.Time{}
	}
	t.failures[url], t.failedAt[url] = failure, time.Now()
	switch {
	case failure.Code != ErrUnavailable:
		t.answer = failure
		return failure
	case t.answer == nil && t.hasTried(urls):
		return &Error{ErrUnavailable, "no node is reachable: " + t.causes(), failure.Err}
	default:
		return nil
	}
}

// refusal returns why waiting cannot help, or nil: all URLs were tried, and a node has said no.
func (t *trouble) refusal(urls []string) *Error {
	if t.answer != nil && t.answer.Code != ErrProtocol && t.hasTried(urls) {
		return t.answer
	}
	return nil
}

// isTokenRefused reports whether each URL has rejected the token in its last response.
func (t *trouble) isTokenRefused(urls []string) bool {
	for _, url := range urls {
		if failure := t.failures[url]; failure == nil || !transport.IsTokenRefused(failure) {
			return false
		}
	}
	return true
}

// isCutOff reports whether all URLs were tried, and one is cut off. Such a node says so in its
// stream, or refuses to resume one with 503.
func (t *trouble) isCutOff(urls []string) bool {
	for _, url := range urls {
		failure := t.failures[url]
		if failure != nil && (errors.Is(failure, errCutOff) || transport.StatusOf(failure) == http.StatusServiceUnavailable) {
			return t.hasTried(urls)
		}
	}
	return false
}

// oldestFailure returns the earliest of the URLs' last failures, or zero.
func (t *trouble) oldestFailure(urls []string) (oldest time.Time) {
	for _, url := range urls {
		if at, ok := t.failedAt[url]; ok && (oldest.IsZero() || at.Before(oldest)) {
			oldest = at
		}
	}
	return oldest
}

func (t *trouble) causes() string {
	var causes []string
	for _, failure := range t.failures {
		causes = append(causes, failure.Message)
	}
	sort.Strings(causes)
	if len(causes) > causesMax {
		causes = causes[:causesMax]
	}
	return strings.Join(causes, "; ")
}

func (t *trouble) hasTried(urls []string) bool {
	for _, url := range urls {
		if t.failures[url] == nil {
			return false
		}
	}
	return true
}
