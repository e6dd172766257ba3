package transport

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
)

// TokenBytesMax is the size of the longest token.
const TokenBytesMax = 8_192

// A TokenError says that there is no token to send.
type TokenError struct{ Err error }

func (e *TokenError) Error() string { return "cannot get the token: " + e.Err.Error() }
func (e *TokenError) Unwrap() error { return e.Err }

// ParseToken returns a token without the white space around it. Its errors do not repeat the text.
func ParseToken(text string) (string, error) {
	token := strings.TrimSpace(text)
	switch {
	case token == "":
		return "", errors.New("the token is empty")
	case len(token) > TokenBytesMax || strings.IndexFunc(token, func(r rune) bool { return r <= ' ' || r > '~' }) >= 0:
		return "", fmt.Errorf("a token is one word of up to %d ASCII characters", TokenBytesMax)
	}
	return token, nil
}

// tokens remembers the last token of a source.
type tokens struct {
	source func(context.Context) (string, error)
	last   atomic.Pointer[string]
}

func (t *tokens) current(ctx context.Context) (string, error) {
	if token := t.last.Load(); token != nil {
		return *token, nil
	}
	return t.read(ctx)
}

func (t *tokens) forget() { t.last.Store(nil) }

func (t *tokens) read(ctx context.Context) (token string, err error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	defer func() {
		// The application could not recover from a panic on one of the SDK's goroutines.
		if cause := recover(); cause != nil {
			err = &TokenError{fmt.Errorf("panic: %v", cause)}
		}
	}()
	if token, err = t.source(ctx); err == nil {
		token, err = ParseToken(token)
	}
	if err != nil {
		return "", &TokenError{err}
	}
	t.last.Store(&token)
	return token, nil
}
