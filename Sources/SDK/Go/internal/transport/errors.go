package transport

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const (
	problemBytesMax      = 4_096
	retryAfterSecondsMax = 60
)

// A StatusError is a response with a status other than 2xx.
type StatusError struct {
	Status     int
	Detail     string
	RetryAfter time.Duration
}

func (e *StatusError) Error() string {
	return strings.TrimSuffix(fmt.Sprintf("%d %s: %s", e.Status, http.StatusText(e.Status), e.Detail), ": ")
}

// IsTemporary reports whether the same request can succeed later, or at another node.
func (e *StatusError) IsTemporary() bool {
	return e.Status == http.StatusRequestTimeout || e.Status == http.StatusTooManyRequests || e.Status >= 500
}

// StatusOf returns the status of a StatusError, and 0 for other errors.
func StatusOf(err error) int {
	var refusal *StatusError
	if errors.As(err, &refusal) {
		return refusal.Status
	}
	return 0
}

// RetryAfter returns the pause that a node has asked for with an error, or 0.
func RetryAfter(err error) time.Duration {
	var refusal *StatusError
	if errors.As(err, &refusal) {
		return refusal.RetryAfter
	}
	return 0
}

func newStatusError(response *http.Response, body io.Reader, token string) *StatusError {
	var problem struct {
		Detail string `json:"detail"`
	}
	_ = json.NewDecoder(io.LimitReader(body, problemBytesMax)).Decode(&problem) // A proxy sends HTML.
	seconds, _ := strconv.ParseUint(response.Header.Get("Retry-After"), 10, 32)
	if seconds > retryAfterSecondsMax {
		seconds = retryAfterSecondsMax
	}
	detail := strings.ReplaceAll(problem.Detail, token, "(token)")
	return &StatusError{response.StatusCode, detail, time.Duration(seconds) * time.Second}
}
