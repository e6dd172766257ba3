package bandera

import (
	"errors"

	"bandera.example/sdk/internal/stream"
	"bandera.example/sdk/internal/transport"
)

// An ErrorCode is the kind of an [Error]. Test for it with [errors.Is]:
//
//	if errors.Is(err, bandera.ErrUnauthorized) { … }
type ErrorCode string

// The codes of evaluations, as in OpenFeature.
const (
	// ErrNotReady means that the client has no flags yet.
	ErrNotReady ErrorCode = "PROVIDER_NOT_READY"
	// ErrFlagNotFound means that the flag does not exist, or is archived.
	ErrFlagNotFound ErrorCode = "FLAG_NOT_FOUND"
	// ErrTypeMismatch means that the flag's value has another type than the getter.
	ErrTypeMismatch ErrorCode = "TYPE_MISMATCH"
	// ErrTargetingKeyMissing means that the context lacks the attribute that a percentage needs.
	ErrTargetingKeyMissing ErrorCode = "TARGETING_KEY_MISSING"
	// ErrInvalidContext means that a string in the context is not valid UTF-8, or that a context
	// cannot be signed.
	ErrInvalidContext ErrorCode = "INVALID_CONTEXT"
	// ErrGeneral means that this SDK cannot evaluate the flag.
	ErrGeneral ErrorCode = "GENERAL"
)

// The codes of a client.
const (
	// ErrInvalidConfig means that a setting, or a file that it names, cannot be used.
	ErrInvalidConfig ErrorCode = "INVALID_CONFIGURATION"
	// ErrUnauthorized means that the cluster has rejected the token, or the client a node's certificate.
	ErrUnauthorized ErrorCode = "UNAUTHORIZED"
	// ErrRefused means that the cluster has rejected a request, such as one for an unknown environment.
	ErrRefused ErrorCode = "REFUSED"
	// ErrUnavailable means that no node has answered in time.
	ErrUnavailable ErrorCode = "UNAVAILABLE"
	// ErrProtocol means that a node has sent a malformed event.
	ErrProtocol ErrorCode = "PROTOCOL_VIOLATION"
	// ErrOutdated means that some flags need a later version of this SDK.
	ErrOutdated ErrorCode = "OUTDATED"
	// ErrPattern means that some flags or segments have a regular expression without a program.
	ErrPattern ErrorCode = "PATTERN"
	// ErrExpiring means that the token expires within 14 days.
	ErrExpiring ErrorCode = "EXPIRING"
	// ErrCache means that the last-known-good file cannot be read or written.
	ErrCache ErrorCode = "CACHE"
	// ErrDropped means that some evaluations or events were not counted.
	ErrDropped ErrorCode = "DROPPED"
	// ErrClosed means that the client was closed.
	ErrClosed ErrorCode = "CLOSED"
)

// Error returns the code.
func (c ErrorCode) Error() string { return string(c) }

// An Error is an error of this package. It never has a token.
type Error struct {
	// Code is the kind of the error.
	Code ErrorCode
	// Message describes the error, including its cause.
	Message string
	// Err is the cause, or nil.
	Err error
}

// Error returns the message.
func (e *Error) Error() string { return "bandera: " + e.Message }

// Is reports whether target is the error's code.
func (e *Error) Is(target error) bool { return target == error(e.Code) }

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

func newError(code ErrorCode, message string, cause error) *Error {
	if cause != nil {
		message += ": " + cause.Error()
	}
	return &Error{code, message, cause}
}

func closedError() *Error { return newError(ErrClosed, "the client is closed", nil) }

// nodeError classifies the failure of a request to a node.
func nodeError(url string, cause error) *Error {
	code := ErrUnavailable
	switch {
	case transport.IsTokenRefused(cause), transport.IsUntrusted(cause), errors.As(cause, new(*transport.TokenError)):
		code = ErrUnauthorized
	case !transport.IsTemporary(cause):
		code = ErrRefused
	case errors.Is(cause, stream.ErrMalformed):
		code = ErrProtocol
	}
	return newError(code, url, cause)
}
