package transport

import (
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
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

// IsTemporary reports whether a failed request can succeed later, or at another node.
func IsTemporary(err error) bool {
	switch status := StatusOf(err); status {
	case 0, http.StatusRequestTimeout, http.StatusMisdirectedRequest, http.StatusTooManyRequests:
		return true
	default:
		return status >= 500
	}
}

// IsTokenRefused reports whether a node has rejected the token.
func IsTokenRefused(err error) bool {
	status := StatusOf(err)
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}

// IsUntrusted reports whether the client has rejected a certificate.
func IsUntrusted(err error) bool {
	return errors.As(err, new(x509.UnknownAuthorityError)) || errors.As(err, new(x509.HostnameError)) ||
		errors.As(err, new(x509.CertificateInvalidError))
}

// explain names the setting behind a request without a response.
func (c *Client) explain(err error) error {
	var operation *net.OpError
	switch {
	case errors.As(err, &operation) && operation.Op == "proxyconnect":
		return fmt.Errorf("cannot connect to the proxy; check HTTPS_PROXY and NO_PROXY: %w", operation.Err)
	case IsUntrusted(err):
		return fmt.Errorf("%w; check the server's certificate and %s", err, c.trustSetting)
	default:
		return err
	}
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
