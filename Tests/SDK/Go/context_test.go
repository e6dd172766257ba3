package tests

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"math"
	"math/big"
	"net"
	"net/netip"
	"strconv"
	"testing"
	"time"

	bandera "bandera.example/sdk"
)

type (
	tier     string
	seats    uint16
	toggle   bool
	settings map[string]any
	panicky  struct{}
)

func (panicky) MarshalText() ([]byte, error) { panic("a bug in the application") }

func pointer[T any](value T) *T { return &value }

// meets reports whether an attribute x meets a clause.
func meets(clause string, x any) bool {
	flags := bandera.NewInMemory()
	flags.Define(`{"flags": [` + flag("f", rule(clause)) + `]}`)
	return flags.IsEnabled("f", user{Attributes: object{"x": x}})
}

func is(attribute, operator, values string) string {
	return `{"attribute": "` + attribute + `", "operator": "` + operator + `", "values": [` + values + `]}`
}

var newYear = time.Date(2026, 1, 1, 0, 0, 0, 0, time.FixedZone("MX", -6*3600))

// nativeAttributes has values of x that meet a clause, and need no allocation.
var nativeAttributes = map[string][]any{
	is("x", "in", `42`): {
		42, int8(42), int16(42), int32(42), int64(42), uint(42), uint8(42), uint32(42), uint64(42), float32(42), 42.0,
		seats(42), json.Number("42"), json.Number("4.2e1"), pointer(42), pointer(pointer(seats(42))),
		[]int{1, 42}, [2]seats{1, 42}, []any{"a", nil, 42}, []*int{nil, pointer(42)}, &[]float64{42},
	},
	is("x", "in", `0.1`):                        {0.1, float32(0.1)},
	is("x", "in", `true`):                       {true, toggle(true), []bool{false, true}},
	is("x", "in", `"gold"`):                     {"gold", tier("gold"), pointer("gold"), []string{"a", "gold"}, []tier{"gold"}},
	is("x", "in", `"-9007199254740993"`):        {-9007199254740993, json.Number("-9007199254740993"), []int64{-9007199254740993}},
	is("x", "in", `"18446744073709551615"`):     {uint64(math.MaxUint64)},
	is("x", "number_greater", `1e18`):           {int64(math.MaxInt64)},
	is("x", "in", `"2026-01-01T06:00:00.000Z"`): {newYear, &newYear, []time.Time{newYear}, []any{newYear}},
	is("x", "after", `"2026-01-01"`):            {newYear, &newYear, []time.Time{newYear}, "2026-01-01T00:00:00.001Z"},
	is("/x/a", "in", `"b", 1, true`): {
		object{"a": "b"}, settings{"a": tier("b")},
		map[string]string{"a": "b"}, map[string]int{"a": 1}, map[string]float64{"a": 1}, map[string]bool{"a": true},
	},
	is("/x/a/b", "in", `1`): {object{"a": settings{"b": []int{1}}}},
}

func TestNativeAttributes(t *testing.T) {
	others := map[string][]any{
		is("x", "cidr", `"10.0.0.0/8"`): {net.IPv4(10, 1, 2, 3), netip.MustParseAddr("10.1.2.3"), []net.IP{net.IPv4(10, 0, 0, 1)}},
		is("/x/a/b", "in", `1`):         {map[tier]map[string]seats{"a": {"b": 1}}, &settings{"a": object{"b": 1}}},
		is("x", "in", `"a", 1`):         {sql.NullString{String: "a", Valid: true}, &sql.NullInt32{Int32: 1, Valid: true}},
		is("/x/a", "in", `1`):           {map[any]any{"a": 1}},
		is("x", "exists", ``):           {struct{}{}, math.NaN(), make(chan int), []int{}},
	}
	for _, cases := range []map[string][]any{nativeAttributes, others} {
		for clause, values := range cases {
			for _, x := range values {
				if !meets(clause, x) {
					t.Errorf("%#v does not meet %s", x, clause)
				}
			}
		}
	}
}

func TestAttributesWithoutAValueAreMissing(t *testing.T) {
	var cycle any
	cycle = &cycle
	for i, x := range []any{nil, (*int)(nil), (*time.Time)(nil), cycle, json.Number("many"), panicky{}, sql.NullString{}} {
		if meets(is("x", "exists", ``), x) {
			t.Errorf("value %d exists", i)
		}
	}
}

func TestOnlyNamedPartsOfAContextAreRead(t *testing.T) {
	loop, list := object{"n": 1}, []any{nil, 1}
	loop["self"], list[0] = loop, list
	for i := 0; i < 10_000; i++ {
		loop[strconv.Itoa(i)] = "\xff"
	}
	equal(t, meets(is("/x/self/self/n", "in", `1`), loop), true)
	equal(t, meets(is("x", "in", `1`), list), true)
}

func TestInvalidUTF8IsAnError(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.Define(`{"flags": [` + flag("f", `"rollout_percentage": 50, `+rule(is("x", "in", `"a"`))) + `]}`)
	for _, u := range []user{
		{TargetingKey: "\xed\xa0\x80"},
		{TargetingKey: "ana", Attributes: object{"x": []tier{"\xff"}}},
		bandera.EvaluationContextOf(object{"targetingKey": tier("\xff")}),
	} {
		equal(t, flags.BoolDetails("f", u, true).ErrorCode, bandera.ErrInvalidContext)
	}
}

func TestFieldsOfAnObjectBecomeText(t *testing.T) {
	u := bandera.EvaluationContextOf(object{
		"targetingKey": int64(9007199254740993), "company": 1e16, "plan": tier("gold"), "role": []string{"a"}, "region": true,
	})
	u.Attributes = nil
	equal(t, u, user{TargetingKey: "9007199254740993", Company: "1e+16", Plan: "gold", Region: "true"})
}

func TestAContextCarriesAUser(t *testing.T) {
	equal(t, bandera.FromContext(bandera.NewContext(context.Background(), ana)), ana)
	equal(t, bandera.FromContext(context.Background()), user{})
}

func TestGettersTakeTheUserOfAContext(t *testing.T) {
	flags := bandera.NewInMemory()
	for key, value := range (object{"b": true, "s": "x", "n": 2, "o": []any{"x"}}) {
		flags.SetFor(key, ana, value)
	}
	ctx, cancel := context.WithCancel(bandera.NewContext(context.Background(), ana))
	cancel()
	want, c := []any{true, "x", int64(2), 2.0, []any{"x"}}, flags.Client
	equal(t, []any{
		bandera.BoolFlag{Key: "b"}.ValueContext(ctx, c), bandera.StringFlag{Key: "s"}.ValueContext(ctx, c),
		bandera.IntFlag{Key: "n"}.ValueContext(ctx, c), bandera.FloatFlag{Key: "n"}.ValueContext(ctx, c),
		bandera.ObjectFlag{Key: "o"}.ValueContext(ctx, c),
	}, want)
	equal(t, []any{
		c.BoolDetailsContext(ctx, "b", false).Value, c.StringDetailsContext(ctx, "s", "").Value,
		c.IntDetailsContext(ctx, "n", 0).Value, c.FloatDetailsContext(ctx, "n", 0).Value, c.ObjectDetailsContext(ctx, "o", nil).Value,
	}, want)
	equal(t, c.IsEnabledContext(ctx, "b"), true)
	c.TrackContext(ctx, bandera.Event{Name: "order"})
	equal(t, flags.Events()[0].User, ana)
}

func TestAttributesFillEmptyFields(t *testing.T) {
	n := newNode(t)
	config := n.config()
	config.DefaultContext = user{Plan: "BASIC", Attributes: object{"company": 7}}
	client, _ := n.serve(t, config, flag("f", `"rollout_percentage": 100, "target_plans": ["PREMIUM"]`))
	premium := user{Attributes: object{"plan": tier("PREMIUM")}}
	equal(t, client.IsEnabled("f", premium), true)
	row := n.flush(t, client).Usage[0]
	equal(t, []string{row.Plan, row.Company}, []string{"PREMIUM", "7"})
	equal(t, client.IsEnabled("f", premium.In(bandera.NewContext(context.Background(), user{Plan: "FREE"}))), true)
	premium.Plan = "FREE"
	equal(t, client.IsEnabled("f", premium), false)
}

func TestTheDefaultContextFillsGaps(t *testing.T) {
	n := newNode(t)
	config := n.config()
	config.DefaultContext = user{Region: "MX", Attributes: object{"x": 1}}
	client, _ := n.serve(t, config, flag("f", `"target_regions": ["MX"], `+rule(is("x", "in", `1`))))
	config.DefaultContext.Attributes["x"] = 2

	equal(t, client.IsEnabled("f", ana), true)
	equal(t, client.IsEnabled("f", user{Region: "CO"}), false)
	equal(t, client.IsEnabled("f", user{Attributes: object{"x": nil}}), true)
	equal(t, client.IsEnabled("f", user{Attributes: object{"x": (*int)(nil)}}), true)
}

type (
	identifier [2]byte
	level      int
	base       struct{ Seats int }
	account    struct {
		*base
		Tier   string `json:"tier"`
		Note   string `json:"note,omitempty"`
		Secret string `json:"-"`
		Since  time.Time
		hidden string
	}
)

func (i identifier) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%x", i[:]), nil }
func (level) MarshalJSON() ([]byte, error)        { return []byte(`"high"`), nil }

func TestAValueMeansItsJSONForm(t *testing.T) {
	acme := account{&base{5}, "gold", "", "s", newYear, "h"}
	for clause, values := range map[string][]any{
		is("x", "in", `"01ff"`):                 {identifier{1, 255}, []identifier{{1, 255}}},
		is("x", "in", `"high"`):                 {level(3), []level{3}, json.RawMessage(`["low", "high"]`)},
		is("x", "in", `7`):                      {big.NewInt(7), time.Duration(7)},
		is("x", "in", `"YQ=="`):                 {[]byte("a")},
		is("/x/tier", "in", `"gold"`):           {acme, &acme, account{Tier: "gold"}, json.RawMessage(`{"tier": "gold"}`)},
		is("/x/Seats", "in", `5`):               {acme, &acme},
		is("/x/Since", "starts_with", `"2026"`): {acme, &acme},
	} {
		for _, x := range values {
			if !meets(clause, x) {
				t.Errorf("%#v does not meet %s", x, clause)
			}
		}
	}
	for _, name := range []string{"Tier", "note", "Secret", "-", "hidden", "base"} {
		equal(t, meets(is("/x/"+name, "exists", ``), acme), false)
	}
	equal(t, meets(is("/x/Seats", "exists", ``), account{}), false)
	equal(t, meets(is("x", "number_greater", `10`), newYear), false)
}

func TestTheDoubleMatchesNestedValuesAndRefusesWhatCannotMatch(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.SetFor("f", user{Attributes: object{"o/rg": object{"tier": []string{"g", "h"}, "at": newYear}}}, true)
	equal(t, flags.IsEnabled("f", user{Attributes: object{"o/rg": object{"tier": "g", "at": newYear, "more": 1}}}), true)
	equal(t, flags.IsEnabled("f", user{Attributes: object{"o/rg": object{"tier": "x", "at": newYear}}}), false)

	refusal := func(call func()) (err error) {
		defer func() { err, _ = recover().(error) }()
		call()
		return nil
	}
	for _, x := range []any{nil, []int{}, object{}, []any{object{"a": 1}}} {
		mentions(t, refusal(func() { flags.SetFor("f", user{Attributes: object{"x": x}}, true) }), "no context can match 'x'")
	}
	mentions(t, refusal(func() { flags.Define(`{"flags": [` + flag("f", rule(is("x", "matches", `"a"`))) + `]}`) }), "--compiled")
}
