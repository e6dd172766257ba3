package evaluation

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
)

// header has the members that flags and segments of all levels share.
type header struct {
	Key   string `json:"key"`
	Level int    `json:"level"`
}

type flagDocument struct {
	header
	Revision   uint64 `json:"revision"`
	Archived   bool   `json:"archived"`
	Enabled    bool   `json:"enabled"`
	Status     string `json:"status"`
	StartDate  any    `json:"start_date"`
	EndDate    any    `json:"end_date"`
	ClientSide *bool  `json:"client_side"`

	Variations   []Variation `json:"variations"`
	OnVariation  string      `json:"on_variation"`
	OffVariation string      `json:"off_variation"`

	Prerequisites   []prerequisiteDocument `json:"prerequisites"`
	Overrides       []overrideDocument     `json:"overrides"`
	Targets         []targetDocument       `json:"targets"`
	TargetPlans     []string               `json:"target_plans"`
	TargetRoles     []string               `json:"target_roles"`
	TargetCompanies []string               `json:"target_companies"`
	TargetRegions   []string               `json:"target_regions"`
	Rules           []ruleDocument         `json:"rules"`

	RolloutPercentage float64          `json:"rollout_percentage"`
	Weights           []weightDocument `json:"weights"`
	Salt              string           `json:"salt"`
	BucketBy          string           `json:"bucket_by"`
	Hashing           hashingDocument  `json:"hashing"`
	WeightsHashing    hashingDocument  `json:"weights_hashing"`

	Release uint64         `json:"release"`
	Phase   *phaseDocument `json:"phase"`

	Name           string   `json:"name"`
	Owner          string   `json:"owner"`
	Tags           []string `json:"tags"`
	TemporaryUntil string   `json:"temporary_until"`
}

type prerequisiteDocument struct {
	Flag       string   `json:"flag"`
	Variations []string `json:"variations"`
}

type overrideDocument struct {
	Level     string `json:"level"`
	Subject   string `json:"subject"`
	Variation string `json:"variation"`
	Locked    bool   `json:"locked"`
}

type targetDocument struct {
	Attribute string   `json:"attribute"`
	Values    []string `json:"values"`
	Variation string   `json:"variation"`
}

type ruleDocument struct {
	Clauses []clauseDocument `json:"clauses"`
	Serve   struct {
		Variation string           `json:"variation"`
		Weights   []weightDocument `json:"weights"`
		BucketBy  string           `json:"bucket_by"`
		Hashing   hashingDocument  `json:"hashing"`
	} `json:"serve"`
}

type weightDocument struct {
	Variation string  `json:"variation"`
	Weight    float64 `json:"weight"`
}

type clauseDocument struct {
	Attribute  string             `json:"attribute"`
	Operator   string             `json:"operator"`
	Values     []any              `json:"values"`
	Negate     bool               `json:"negate"`
	IgnoreCase bool               `json:"ignore_case"`
	Lenient    bool               `json:"lenient"`
	Programs   []*programDocument `json:"programs"`
}

type programDocument struct {
	Classes [][]rune `json:"classes"`
	Code    [][]any  `json:"code"`
}

type hashingDocument struct {
	Algorithm string `json:"algorithm"`
	Prefix    string `json:"prefix"`
	Suffix    string `json:"suffix"`
	Seed      uint32 `json:"seed"`
	Positions uint64 `json:"positions"`
}

type phaseDocument struct {
	ID            uint64   `json:"id"`
	Experiment    uint64   `json:"experiment"`
	Events        []string `json:"events"`
	WindowSeconds uint64   `json:"window_seconds"`
}

type segmentDocument struct {
	header
	Attribute string         `json:"attribute"`
	Included  []string       `json:"included"`
	Excluded  []string       `json:"excluded"`
	Rules     []ruleDocument `json:"rules"`
}

// decode reads a document that embeds h. Members of a later level can have any type.
func decode(kind string, source []byte, document any, h *header) error {
	err := json.Unmarshal(source, document)
	var mismatch *json.UnmarshalTypeError
	switch isMismatch := errors.As(err, &mismatch); {
	case err != nil && !isMismatch:
		return fmt.Errorf("a %s is not valid JSON: %w", kind, err)
	case h.Key == "":
		return fmt.Errorf("a %s has no key", kind)
	case isMismatch && h.Level <= Level:
		return fmt.Errorf("%s %q: %s cannot be this %s", kind, h.Key, mismatch.Field, mismatch.Value)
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
