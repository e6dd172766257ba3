package evaluation

import (
	"fmt"
	"math"

	"bandera.example/sdk/internal/jsonread"
)

type flagDocument struct {
	Key          string
	Level        int
	Revision     uint64
	Archived     bool
	Enabled      bool
	Status       string
	StartDate    any
	EndDate      any
	IsServerOnly bool

	Variations   []Variation
	OnVariation  string
	OffVariation string

	Prerequisites   []prerequisiteDocument
	Overrides       []overrideDocument
	Targets         []targetDocument
	TargetPlans     []string
	TargetRoles     []string
	TargetCompanies []string
	TargetRegions   []string
	Rules           []ruleDocument

	RolloutPercentage float64
	Weights           []weightDocument
	Salt              string
	BucketBy          string
	Hashing           hashingDocument
	WeightsHashing    hashingDocument

	Release uint64
	Phase   *phaseDocument

	Name           string
	Owner          string
	Tags           []string
	TemporaryUntil string
}

type prerequisiteDocument struct {
	Flag       string
	Variations []string
}

type overrideDocument struct {
	Level     string
	Subject   string
	Variation string
	Locked    bool
}

type targetDocument struct {
	Attribute string
	Values    []string
	Variation string
}

type ruleDocument struct {
	Clauses []clauseDocument
	Serve   serveDocument
}

type serveDocument struct {
	Variation string
	Weights   []weightDocument
	BucketBy  string
	Hashing   hashingDocument
}

type weightDocument struct {
	Variation string
	Weight    float64
}

type clauseDocument struct {
	Attribute  string
	Operator   string
	Values     []any
	Negate     bool
	IgnoreCase bool
	Lenient    bool
	Programs   []*programDocument
}

type programDocument struct {
	Classes [][]rune
	Code    [][]any
}

type hashingDocument struct {
	Algorithm string
	Prefix    string
	Suffix    string
	Seed      uint32
	Positions uint64
}

type phaseDocument struct {
	ID               uint64
	Experiment       uint64
	Events           []string
	PercentileEvents []string
	WindowSeconds    uint64
}

type segmentDocument struct {
	Key       string
	Level     int
	Attribute string
	Included  []string
	Excluded  []string
	Rules     []ruleDocument
}

type positionDocument struct {
	Hashing hashingDocument
	From    float64
	To      float64
}

// finish returns the error of a document that r has read. Members of a later level can have any type.
func finish(r *jsonread.Reader, kind, key string, level int) error {
	switch syntax, mismatch := r.Finish(); {
	case syntax != nil:
		return fmt.Errorf("a %s has %w", kind, syntax)
	case key == "":
		return fmt.Errorf("a %s has no key", kind)
	case mismatch != nil && level <= Level:
		return fmt.Errorf("%s %q: %w", kind, key, mismatch)
	}
	return nil
}

// bucketsOf converts a percentage to a number of buckets.
func bucketsOf(percent float64) uint32 {
	return uint32(math.Round(math.Max(0, math.Min(percent, 100)) * 1_000))
}

// textsOf returns the strings among values.
func textsOf(values []any) []string {
	var texts []string
	for _, v := range values {
		if text, ok := v.(string); ok {
			texts = append(texts, text)
		}
	}
	return texts
}

func or[T comparable](preferred, fallback T) T {
	var zero T
	if preferred == zero {
		return fallback
	}
	return preferred
}
