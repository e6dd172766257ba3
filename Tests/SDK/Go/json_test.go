package tests

import (
	"encoding/json"
	"math/rand"
	"reflect"
	"strings"
	"testing"
	"unicode/utf8"

	"bandera.example/sdk/internal/jsonread"
)

var jsonSeeds = []string{
	`{"a": [1, -0.5e+3, true, false, null], "b\u00e9": {"": "x\n\"\\\ud83d\ude00é"}, "c": [], "d": {}}`,
	" [ 0 ,\t1E2,\r\n[[10]] ] ",
	`1e999`,
}

func compareJSON(t testing.TB, text string) {
	if !utf8.ValidString(text) || strings.Count(text, "[")+strings.Count(text, "{") > 1_000 {
		return
	}
	var want any
	wantError := json.Unmarshal([]byte(text), &want)
	r := jsonread.New([]byte(text))
	if got := r.Any(); (r.Err() == nil) != (wantError == nil) || wantError == nil && !reflect.DeepEqual(got, want) {
		t.Fatalf("%q is %v with the error %v", text, got, r.Err())
	}
	// Reading another type must check the syntax all the same.
	for _, read := range []func(){func() { r.Raw() }, func() { r.Texts() }, func() { r.Bool() }, func() { r.Uint(8) }} {
		r = jsonread.New([]byte(text))
		read()
		if syntax, _ := r.Finish(); (syntax == nil) != json.Valid([]byte(text)) {
			t.Fatalf("%q has the error %v", text, syntax)
		}
	}
}

func FuzzJSON(f *testing.F) {
	for _, seed := range jsonSeeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) { compareJSON(t, text) })
}

func TestJSONIsReadAsByTheStandardLibrary(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	for i := 0; i < 3_000; i++ {
		compareJSON(t, mutate(jsonSeeds, random))
	}
}

func TestJSONHasALimitedDepth(t *testing.T) {
	r := jsonread.New([]byte(strings.Repeat(`{"a":[`, 1_000) + strings.Repeat("]}", 1_000)))
	r.Any()
	mentions(t, r.Err(), "invalid JSON")
}
