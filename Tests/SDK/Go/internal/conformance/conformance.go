// Package conformance runs the evaluation cases of Tests/SDK/Conformance.
package conformance

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strconv"
	"strings"

	"bandera.example/sdk/internal/evaluation"
)

// A Case is the input of an evaluation.
type Case struct {
	Flag    string `json:"flag"`
	Context Object `json:"context"`
	Time    int64  `json:"time"`
}

// A Result is the output of an evaluation.
type Result struct {
	Value    any       `json:"value"`
	Variant  string    `json:"variant,omitempty"`
	Reason   string    `json:"reason"`
	Error    string    `json:"error,omitempty"`
	Exposure *Exposure `json:"exposure,omitempty"`
}

// An Exposure has an arm or a bypass.
type Exposure struct {
	Unit   string `json:"unit"`
	Arm    *int   `json:"arm,omitempty"`
	Bypass string `json:"bypass,omitempty"`
}

// Load compiles a ruleset.
func Load(flags, segments []json.RawMessage) (*evaluation.Ruleset, error) {
	update, err := evaluation.ParseUpdate(flags, segments)
	ruleset, _ := new(evaluation.Store).Apply(update)
	return ruleset, err
}

// Evaluate returns the result of a case.
func Evaluate(e *evaluation.Evaluator, ruleset *evaluation.Ruleset, c Case) Result {
	e.Context, e.Clock = evaluation.ContextOf(c.Context), func() int64 { return c.Time }
	outcome := e.Evaluate(ruleset, c.Flag)
	result := Result{Reason: outcome.Reason.String()}
	if outcome.Failure != nil {
		result.Error = outcome.Failure.Code
		return result
	}
	result.Value, result.Variant = outcome.Variation.Value, outcome.Variation.Name
	if exposure, ok := e.Exposure(outcome); ok {
		result.Exposure = &Exposure{Unit: strings.Clone(exposure.Unit), Bypass: exposure.Bypass}
		if exposure.Bypass == "" {
			result.Exposure.Arm = &exposure.Arm
		}
	}
	return result
}

// An Object is a JSON object that keeps the digits of its numbers, and has the three bytes of WTF-8
// for half a surrogate pair. encoding/json would replace that by U+FFFD.
type Object map[string]any

// While JSON is decoded, this noncharacter and four hexadecimal digits stand for half a pair.
const marker = "\uFDD0\uFDD1"

var (
	escapes = regexp.MustCompile(`(?i)\\ud[89ab]..\\ud[c-f]..|\\ud[89a-f]..|\\.`)
	markers = regexp.MustCompile(marker + "....")
)

// UnmarshalJSON implements json.Unmarshaler.
func (o *Object) UnmarshalJSON(text []byte) error {
	hasHalves := false
	if bytes.Contains(text, []byte(`\ud`)) || bytes.Contains(text, []byte(`\uD`)) {
		text = escapes.ReplaceAllFunc(text, func(escape []byte) []byte {
			if len(escape) != len(`\ud800`) {
				return escape
			}
			hasHalves = true
			return append([]byte(marker), escape[2:]...)
		})
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	err := decoder.Decode((*map[string]any)(o))
	if hasHalves {
		restoreHalves(map[string]any(*o))
	}
	return err
}

func restoreHalves(value any) any {
	switch value := value.(type) {
	case string:
		return markers.ReplaceAllStringFunc(value, func(half string) string {
			unit, _ := strconv.ParseUint(half[len(marker):], 16, 16)
			return string([]byte{0xED, 0x80 | byte(unit>>6)&0x3F, 0x80 | byte(unit)&0x3F})
		})
	case []any:
		for i := range value {
			value[i] = restoreHalves(value[i])
		}
	case map[string]any:
		for name := range value {
			value[name] = restoreHalves(value[name])
		}
	}
	return value
}
