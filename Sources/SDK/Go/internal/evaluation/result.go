package evaluation

// A Result is the outcome of an evaluation. It has either a Variation or a Failure.
type Result struct {
	// Flag is nil if the ruleset lacks the flag.
	Flag      *Flag
	Variation *Variation
	Failure   *Failure
	Reason    Reason
}

// Variant returns the name of the variation, or "" after a failure.
func (r Result) Variant() string {
	if r.Variation == nil {
		return ""
	}
	return r.Variation.Name
}

// A Reason says which step decided an evaluation.
type Reason uint8

// The reasons of the specification.
const (
	Error Reason = iota
	Static
	Default
	TargetingMatch
	Split
	Disabled
	PrerequisiteFailed
)

var reasonNames = [...]string{
	Error:              "ERROR",
	Static:             "STATIC",
	Default:            "DEFAULT",
	TargetingMatch:     "TARGETING_MATCH",
	Split:              "SPLIT",
	Disabled:           "DISABLED",
	PrerequisiteFailed: "PREREQUISITE_FAILED",
}

// String returns the reason's name in OpenFeature.
func (r Reason) String() string { return reasonNames[r] }

// A Failure says why an evaluation has no value. Failures are shared, so that they cost no
// allocation.
type Failure struct {
	// Code is an error code of OpenFeature.
	Code    string
	Message string
}

// The failures of evaluations and of getters.
var (
	NotReady     = &Failure{"PROVIDER_NOT_READY", "the client has no flags yet"}
	FlagNotFound = &Failure{"FLAG_NOT_FOUND", "the flag does not exist, or is archived"}
	TypeMismatch = &Failure{"TYPE_MISMATCH", "the flag's value has another type"}

	unitMissing      = &Failure{"TARGETING_KEY_MISSING", "the context lacks the attribute that a percentage needs"}
	invalidUnicode   = &Failure{"INVALID_CONTEXT", "a string in the context is not valid UTF-8"}
	variationMissing = &Failure{"GENERAL", "the flag serves a variation that it does not have"}
	laterLevel       = &Failure{"GENERAL", "the flag needs a later version of this SDK"}
	programMissing   = &Failure{"GENERAL", "a pattern has no program: remove what is not portable, such as a look-ahead; " +
		"in a file or a test, take the definition from 'bandera export -o json --compiled'"}
)

func failed(failure *Failure) Result {
	return Result{Failure: failure, Reason: Error}
}

func served(variation *Variation, reason Reason) Result {
	if variation == nil {
		return failed(variationMissing)
	}
	return Result{Variation: variation, Reason: reason}
}
