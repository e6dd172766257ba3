package bandera

import "bandera.example/sdk/internal/evaluation"

// A Reason says why an evaluation has its value, in the terms of OpenFeature.
type Reason string

const (
	// ReasonStatic means that everybody in the flag's audience gets this value.
	ReasonStatic Reason = "STATIC"
	// ReasonTargetingMatch means that an override, a target or a rule has selected the value.
	ReasonTargetingMatch Reason = "TARGETING_MATCH"
	// ReasonSplit means that a percentage or a weight has selected the value.
	ReasonSplit Reason = "SPLIT"
	// ReasonDefault means that the context is not in the flag's audience.
	ReasonDefault Reason = "DEFAULT"
	// ReasonDisabled means that the flag is disabled, not active, or outside its dates.
	ReasonDisabled Reason = "DISABLED"
	// ReasonPrerequisiteFailed means that a flag that this one depends on has another variation.
	ReasonPrerequisiteFailed Reason = "PREREQUISITE_FAILED"
	// ReasonCached replaces the reasons above in [StateCached].
	ReasonCached Reason = "CACHED"
	// ReasonStale replaces the reasons above in [StateStale].
	ReasonStale Reason = "STALE"
	// ReasonError means that the value is the caller's default.
	ReasonError Reason = "ERROR"
)

// Details are the result of an evaluation.
type Details[T any] struct {
	// Key is the key of the flag.
	Key string
	// Value is the flag's value, or the caller's default after an error.
	Value T
	// Variant is the name of the variation. It is empty after an error.
	Variant string
	// Reason says why the evaluation has this value.
	Reason Reason
	// ErrorCode is empty unless the reason is [ReasonError].
	ErrorCode ErrorCode
	// ErrorMessage explains the error code.
	ErrorMessage string
	// Revision is the cluster's revision that the evaluation includes.
	Revision uint64
	// Metadata is empty if the flag does not exist.
	Metadata Metadata
}

// Err returns the error of the evaluation as an [*Error], or nil.
func (d Details[T]) Err() error {
	if d.ErrorCode == "" {
		return nil
	}
	return newError(d.ErrorCode, d.Key+": "+d.ErrorMessage, nil)
}

// Metadata describes a flag.
type Metadata struct {
	// Name is the flag's name for people.
	Name string
	// Owner is the person or team that is responsible for the flag.
	Owner string
	// Tags has the flag's tags, with commas between them.
	Tags string
	// TemporaryUntil is the RFC 3339 time at which a temporary flag is due for removal.
	TemporaryUntil string
	// Revision is the revision of the flag's last change.
	Revision uint64
}

// Map returns the members that are not empty, as the flag metadata of OpenFeature.
func (m Metadata) Map() map[string]any {
	entries := map[string]any{}
	add := func(name, text string) {
		if text != "" {
			entries[name] = text
		}
	}
	add("name", m.Name)
	add("owner", m.Owner)
	add("tags", m.Tags)
	add("temporary_until", m.TemporaryUntil)
	if m.Revision != 0 {
		entries["revision"] = int64(m.Revision)
	}
	return entries
}

func newDetails[T any](key string, result evaluation.Result, v *view, fallback T, convert converter[T]) Details[T] {
	details := Details[T]{Key: key, Value: fallback, Reason: ReasonError, Revision: v.revision()}
	if result.Flag != nil {
		details.Metadata = Metadata(result.Flag.Metadata)
	}
	failure := result.Failure
	if failure == nil {
		if value, ok := convert(result.Variation.Value); ok {
			details.Value, details.Variant, details.Reason = value, result.Variation.Name, reasonOf(result, v.stateNow())
			return details
		}
		failure = evaluation.TypeMismatch
	}
	details.ErrorCode, details.ErrorMessage = ErrorCode(failure.Code), failure.Message
	return details
}

func reasonOf(result evaluation.Result, state State) Reason {
	switch state {
	case StateCached:
		return ReasonCached
	case StateStale:
		return ReasonStale
	default:
		return Reason(result.Reason.String())
	}
}
