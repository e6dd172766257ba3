package tests

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/tests/internal/conformance"
)

func TestConformanceCases(t *testing.T) {
	paths, _ := filepath.Glob("../Conformance/evaluation/*.json")
	if len(paths) == 0 {
		t.Fatal("there are no cases")
	}
	var evaluator evaluation.Evaluator
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			var file struct {
				Flags, Segments []json.RawMessage
				Cases           []struct {
					conformance.Case
					conformance.Result
				}
			}
			text, err := os.ReadFile(path)
			check(t, err)
			check(t, json.Unmarshal(text, &file))
			ruleset, err := conformance.Load(file.Flags, file.Segments)
			check(t, err)
			for _, c := range file.Cases {
				if got := conformance.Evaluate(&evaluator, ruleset, c.Case); !reflect.DeepEqual(got, c.Result) {
					t.Errorf("%.300s\n got %s\nwant %s", encode(c.Case), encode(got), encode(c.Result))
				}
			}
		})
	}
}
