//go:build !race

package tests

import (
	"fmt"
	"strings"
	"testing"

	bandera "bandera.example/sdk"
)

const digitProgram = `{"classes": [[48, 57]], "code": [["class", 0], ["split", 0, 2], ["assert", "word_boundary"], ["match"]]}`

// AllocsPerRun counts the whole process, and rounds its average down. The client's acknowledgement and
// the node's answer allocate about 650 times at any moment, so the runs must be many more than that.
const allocationRuns = 10_000

func TestEvaluationsDoNotAllocate(t *testing.T) {
	cases := map[string][]any{
		is("x", "cidr", `"10.0.0.0/8", "2001:db8::/32"`):                                      {"10.1.2.3", "2001:db8::1", "nonsense"},
		is("x", "semver_greater", `"1.9.3-rc.1"`):                                             {"1.9.3-rc.2+build", "1"},
		is("x", "before", `"2026-01-01"`):                                                     {"2025-01-01T00:00:00+01:00", "never"},
		`{"attribute": "x", "operator": "contains", "values": ["É"], "ignore_case": true}`:    {"JOSÉ"},
		`{"attribute": "x", "operator": "number_less", "values": [3], "lenient": true}`:       {"2.5", "two"},
		`{"attribute": "x", "operator": "semver_equal", "values": ["v2.5"], "lenient": true}`: {2.5},
	}
	cases[`{"attribute": "x", "operator": "matches", "values": ["\\d+\\b"], "programs": [`+digitProgram+`]}`] = []any{"a12"}
	for _, algorithm := range strings.Fields("murmur3_modulo murmur3_signed murmur3_cbor murmur3_cbor_pair sha1 fnv1a fnv1a_twice") {
		cases[is("x", "position", `{"hashing": {"algorithm": "`+algorithm+`"}, "to": 50}`)] = []any{"josé", 42}
	}
	for clause, values := range nativeAttributes {
		cases[clause] = values
	}

	var clauses, flags []string
	for clause := range cases {
		members := `"rollout_percentage": 100, "start_date": "2020-01-01T00:00:00Z", ` + experiment + `, ` + rule(clause)
		clauses, flags = append(clauses, clause), append(flags, flag(fmt.Sprint(len(flags)), members))
	}
	n := newNode(t)
	client, _ := n.serve(t, n.config(), flags...)
	for i, clause := range clauses {
		for _, x := range cases[clause] {
			key, u := fmt.Sprint(i), user{TargetingKey: "ana", Plan: "PREMIUM", Attributes: object{"x": x}}
			if count := testing.AllocsPerRun(allocationRuns, func() { client.BoolDetails(key, u, false) }); count != 0 {
				t.Errorf("%s allocates %v times for %#v", clause, count, x)
			}
		}
	}
}

func TestNewUsersErrorsAndEventsDoNotAllocate(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), flag("f", `"rollout_percentage": 90, `+experiment))
	keys := make([]string, 2_001)
	for i := range keys {
		keys[i] = fmt.Sprint("user-", i)
	}
	typed := bandera.StringFlag{Key: "f"}
	count := testing.AllocsPerRun(len(keys)-1, func() {
		u := user{TargetingKey: keys[0], Company: keys[0]}
		keys = keys[1:]
		client.IsEnabled("f", u)
		client.IsEnabled("f", user{})
		client.IntValue("unknown", u, 1)
		typed.Details(client, u)
		client.Track(bandera.Event{Name: bandera.EventError, Flag: "f"}, u)
		client.Track(bandera.Event{Name: "order", Value: 2}, u)
	})
	equal(t, count, 0)
}
