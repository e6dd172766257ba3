package tests

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/stream"
)

func tenRules() string {
	clauses := []string{is("region", "in", `"BR", "CL"`), is("email", "ends_with", `"@globex.com"`), is("seats", "number_less", `5`)}
	clauses = append(append(clauses, clauses...), clauses...)
	clauses = append(clauses, is("seats", "number_greater_or_equal", `10`)+","+is("version", "semver_greater", `"1.9.3"`))
	const serve = `], "serve": {"variation": "on"}}`
	return `"rules": [{"clauses": [` + strings.Join(clauses, serve+`, {"clauses": [`) + serve + `]`
}

// Run it with -cpu 1,2,4 to see how evaluations scale.
func BenchmarkCountedEvaluation(b *testing.B) {
	n := newNode(b)
	client, _ := n.serve(b, n.config(), flag("rollout", `"rollout_percentage": 50`), flag("ten_rules", tenRules()))
	var users [64]user
	for i := range users {
		users[i] = user{
			TargetingKey: fmt.Sprintf("user-%d-0c6b6a4e", i), Company: fmt.Sprint("company-", i%7),
			Plan: "PREMIUM", Role: "ADMIN", Region: "MX",
			Attributes: object{"email": "user@acme.com", "seats": 10 + i, "version": fmt.Sprintf("2.%d.0-rc.1", i)},
		}
	}
	for _, key := range []string{"rollout", "ten_rules"} {
		b.Run(key, func(b *testing.B) {
			b.ReportAllocs()
			b.RunParallel(func(pb *testing.PB) {
				for i := 0; pb.Next(); i++ {
					client.IsEnabled(key, users[i%len(users)])
				}
			})
		})
	}
}

func BenchmarkChangeAmong10000Flags(b *testing.B) {
	flags := make([]string, 10_000)
	for i := range flags {
		flags[i] = flag(fmt.Sprint("flag-", i), "")
	}
	var store evaluation.Store
	receiver := stream.NewReceiver("", false, 0, nil)
	apply := func(commit *stream.Commit) { store.Apply(commit.Update) }
	equal(b, play(strings.NewReader(snapshot(1, flags...)), receiver, apply), io.EOF)
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		_ = play(strings.NewReader(change(i, flag("flag-1", fmt.Sprint(`"revision": `, i)))), receiver, apply)
	}
}

// The flags have all members that a node sends.
func BenchmarkSnapshotOf10000Flags(b *testing.B) {
	const members = `"name":"Feature","description":"What the feature does, who asked for it, and when it goes.",` +
		`"archived":false,"rollout_percentage":10,"target_plans":["PREMIUM"],"target_roles":[],"target_companies":[],` +
		`"target_regions":["CO","MX"],"start_date":null,"end_date":null,` +
		`"variations":[{"name":"on","value":true},{"name":"off","value":false}],"on_variation":"on","off_variation":"off",` +
		`"salt":"feature","bucket_by":"targetingKey","tags":["team"],"owner":"team","schema":null,"prerequisites":[],` +
		`"overrides":[],"targets":[],"weights":[],"recorded_start":null,"recorded_end":null,"release":null,` +
		`"created_at":"2026-12-26T18:32:47.365Z","created_by":"operator/dev","updated_at":"2026-12-26T18:32:47.365Z",` +
		`"updated_by":"operator/dev","revision":17,"created_revision":17,`
	flags := make([]string, 10_000)
	for i := range flags {
		flags[i] = flag(fmt.Sprint("flag-", i), members+rule(is("email", "ends_with", `"@globex.com"`)))
	}
	text := snapshot(1, flags...)
	b.SetBytes(int64(len(text)))
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		var store evaluation.Store
		_ = play(strings.NewReader(text), stream.NewReceiver("", false, 0, nil), func(c *stream.Commit) { store.Apply(c.Update) })
	}
}
