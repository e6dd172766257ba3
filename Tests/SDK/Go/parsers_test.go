package tests

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"net/netip"
	"regexp"
	"strings"
	"testing"
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/tests/internal/conformance"
)

// A parser is tested through a clause, against an oracle that says whether a text meets it.
type parser struct {
	clause string
	seeds  []string
	oracle func(text string) bool
}

func (p parser) compile(t testing.TB) func(testing.TB, string) {
	ruleset, err := conformance.Load([]json.RawMessage{[]byte(flag("f", rule(p.clause)))}, nil)
	check(t, err)
	return func(t testing.TB, text string) {
		result := conformance.Evaluate(new(evaluation.Evaluator), ruleset, conformance.Case{Flag: "f", Context: object{"x": text}})
		if got := result.Variant == "on"; got != p.oracle(text) {
			t.Fatalf("%q meets %s: %v", text, p.clause, got)
		}
	}
}

func (p parser) fuzz(f *testing.F) {
	compare := p.compile(f)
	for _, seed := range p.seeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) { compare(t, text) })
}

var (
	longGroup = regexp.MustCompile(`[[:xdigit:]]{5}`)
	addresses = parser{
		is("x", "cidr", `"0.0.0.0/1", "::/1"`),
		[]string{"10.0.0.255", "::ffff:1.2.3.4", "2001:db8::8:1", "1:2:3:4:5:6:7:8", "1:2:3:4:5:6:1.2.3.4", "7fff::", "::1%eth0"},
		func(text string) bool {
			address, err := netip.ParseAddr(text)
			return err == nil && address.Zone() == "" && !longGroup.MatchString(text) && address.Unmap().AsSlice()[0] < 128
		},
	}

	timeForm = regexp.MustCompile(`^(\d{4}-\d\d-\d\d)(?:[Tt ](\d\d:\d\d):([0-5]\d|60)(\.\d+)?([Zz]|[+-](?:[01]\d|2[0-3]):[0-5]\d))?$`)
	times    = parser{
		is("x", "after", `"2024-02-29T12:00:00Z"`),
		[]string{"2024-02-29", "2024-02-29T12:00:00.0019Z", "2024-02-29 11:59:60.1z", "2024-02-29t06:00:01-06:00", "9999-12-31T23:59:59Z"},
		func(text string) bool {
			m := timeForm.FindStringSubmatch(text)
			if m == nil {
				return false
			}
			if m[2] == "" {
				m[2], m[3], m[5] = "00:00", "00", "Z"
			}
			minute, err := time.Parse(time.RFC3339, m[1]+"T"+m[2]+":00"+strings.ToUpper(m[5]))
			seconds, _ := time.ParseDuration(fmt.Sprintf("%s%.4ss", m[3], m[4]))
			moment := minute.Add(seconds).UTC()
			return err == nil && moment.After(time.Date(2024, 2, 29, 12, 0, 0, 0, time.UTC)) && moment.Year() <= 9999
		},
	}

	versionForm = regexp.MustCompile(strings.NewReplacer("N", `(0|[1-9]\d*)`, "P", `(0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*)`, "B", `[0-9a-zA-Z-]+`).
			Replace(`^N\.N\.N(-P(\.P)*)?(\+B(\.B)*)?$`))
	versions = parser{
		is("x", "semver_greater_or_equal", `"0.0.0-0"`),
		[]string{"1.20.3", "0.0.0-0", "1.0.0-rc.10.a-b+001.x", "v1.2"},
		func(text string) bool { return len(text) <= 256 && versionForm.MatchString(text) },
	}

	numberForm = regexp.MustCompile(`^[+-]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][+-]?[0-9]+)?$`)
	longNumber = regexp.MustCompile(`^-?[1-9][0-9]*$`)
	numbers    = parser{
		`{"attribute": "x", "operator": "number_less", "values": [100], "lenient": true}`,
		[]string{"12", "-.5e+3", "+99.", "1E2", "0x1p2", "1_0", "-Inf"},
		func(text string) bool {
			var number float64
			_, err := fmt.Sscan(text, &number)
			isUsable := len(text) <= 256 && numberForm.MatchString(text) || longNumber.MatchString(text)
			return isUsable && err == nil && number < 100
		},
	}
)

func FuzzAddress(f *testing.F) { addresses.fuzz(f) }
func FuzzTime(f *testing.F)    { times.fuzz(f) }
func FuzzVersion(f *testing.F) { versions.fuzz(f) }
func FuzzNumber(f *testing.F)  { numbers.fuzz(f) }

// mutate returns a seed with one or two bytes inserted, removed or replaced.
func mutate(seeds []string, random *rand.Rand) string {
	text, alphabet := seeds[random.Intn(len(seeds))], strings.Join(seeds, "")
	for edits := 1 + random.Intn(2); edits > 0 && text != ""; edits-- {
		at, from := random.Intn(len(text)), random.Intn(len(alphabet))
		text = text[:at] + alphabet[from:from+random.Intn(2)] + text[at+random.Intn(2):]
	}
	return text
}

func TestParsersAgreeWithOraclesOnMutatedTexts(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	for _, p := range []parser{addresses, times, versions, numbers} {
		compare := p.compile(t)
		for i := 0; i < 2_000; i++ {
			compare(t, mutate(p.seeds, random))
		}
	}
}

// No definition makes an evaluation panic or loop.
func FuzzFlag(f *testing.F) {
	const program = `{"classes": [[97, 122]], "code": [["assert", "line_start"], ["class", 0], ["split", 1, 3], ["jump", 4], ["match"]]}`
	for _, members := range []string{
		`"rollout_percentage": 50, "hashing": {"algorithm": "sha1", "positions": 3}, ` + experiment,
		`"prerequisites": [{"flag": "f", "variations": ["on"]}], "overrides": [{"level": "user", "subject": "ana"}]`,
		rule(`{"operator": "matches", "values": ["a"], "programs": [` + program + `]}`),
		rule(`{"operator": "matches", "values": ["a", "b"], "programs": [{"classes": [[1]], "code": [["class", 1]]}, {"code": [["jump", 0]]}]}`),
		rule(is("", "segment", `"f", "f"`)),
		rule(is("/x/~1", "position", `{"hashing": {"algorithm": "fnv1a"}, "from": 1}`)),
	} {
		f.Add(flag("f", members), `{"targetingKey": "ana", "x": {"/": [1, "a"]}}`)
	}
	f.Fuzz(func(t *testing.T, definition, context string) {
		sources, c := []json.RawMessage{[]byte(definition)}, conformance.Case{Flag: "f"}
		if ruleset, err := conformance.Load(sources, sources); err == nil && json.Unmarshal([]byte(context), &c.Context) == nil {
			result := conformance.Evaluate(new(evaluation.Evaluator), ruleset, c)
			equal(t, result.Error != "", result.Reason == "ERROR")
		}
	})
}
