package tests

import (
	"errors"
	"testing"
	"time"

	bandera "bandera.example/sdk"
)

func TestGettersCheckTypes(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.Define(`{"values": {"bool": true, "text": "a", "whole": 3, "half": 0.5, "huge": 1e19, "list": [1], "object": {}}}`)
	accepted := map[string]string{}
	for _, key := range []string{"bool", "text", "whole", "half", "huge", "list", "object"} {
		for i, code := range []bandera.ErrorCode{
			bandera.BoolFlag{Key: key}.Details(flags.Client, ana).ErrorCode,
			bandera.StringFlag{Key: key}.Details(flags.Client, ana).ErrorCode,
			bandera.IntFlag{Key: key}.Details(flags.Client, ana).ErrorCode,
			bandera.FloatFlag{Key: key}.Details(flags.Client, ana).ErrorCode,
			bandera.ObjectFlag{Key: key}.Details(flags.Client, ana).ErrorCode,
		} {
			if code != bandera.ErrTypeMismatch {
				accepted[key] += "BSIFO"[i : i+1]
			}
		}
	}
	equal(t, accepted, map[string]string{"bool": "B", "text": "S", "whole": "IF", "half": "F", "huge": "F", "list": "O", "object": "O"})
	equal(t, bandera.IntFlag{Key: "whole"}.Value(flags.Client, ana), 3)
	equal(t, bandera.IntFlag{Key: "half", Default: 7}.Value(flags.Client, ana), 7)
}

func TestDetailsHaveMetadataAndErrors(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.Define(`{"flags": [` + flag("f", `"owner": "ana", "tags": ["a", "b"], "revision": 7, "rollout_percentage": 50`) + `]}`)
	details := flags.BoolDetails("f", user{}, true)
	equal(t, details.Metadata.Map(), object{"owner": "ana", "tags": "a,b", "revision": int64(7)})
	equal(t, details.Value, true)
	equal(t, details.Reason, bandera.ReasonError)

	var failure *bandera.Error
	equal(t, errors.Is(details.Err(), bandera.ErrTargetingKeyMissing) && errors.As(details.Err(), &failure), true)
	equal(t, errors.Is(details.Err(), bandera.ErrGeneral), false)
	check(t, flags.BoolDetails("f", ana, true).Err())
}

func TestCallersCannotChangeAnObject(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.Set("limits", object{"regions": []string{"MX"}})
	for _, value := range []any{flags.ObjectValue("limits", ana, nil), flags.Details("limits", ana, nil).Value, flags.AllValues(ana).Flags[0].Value} {
		value.(object)["regions"].([]any)[0] = "changed"
	}
	type limits struct{ Regions []string }
	equal(t, bandera.Decode(flags.Client, "limits", ana, limits{}).Value, limits{[]string{"MX"}})
	equal(t, bandera.Decode(flags.Client, "limits", ana, []int{1}).ErrorCode, bandera.ErrTypeMismatch)
}

func TestAllValuesAreThoseOfWebPages(t *testing.T) {
	flags := bandera.NewInMemory()
	equal(t, flags.AllValues(ana).JSON(), `{"flags":[]}`)
	flags.Define(`{"values": {"a": "</script>\u2028", "b": false}, "flags": [{"key": "draft"}, ` +
		flag("c", `"rollout_percentage": 1`) + `,` + flag("server", `"client_side": false`) + `,` + flag("old", `"archived": true`) + `]}`)
	equal(t, flags.AllValues(user{}).JSON(), `{"flags":[`+
		`{"key":"a","value":"\u003c/script\u003e\u2028","reason":"STATIC","variant":"value"},`+
		`{"key":"b","value":false,"reason":"STATIC","variant":"value"},{"key":"c","errorCode":"TARGETING_KEY_MISSING"}]}`)
	equal(t, len(flags.Evaluations()), 0)
}

func TestInMemoryGivesValuesToSomeUsers(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.SetFor("new", ana, true)
	flags.Set("theme", "light")
	flags.SetFor("theme", user{Plan: "PREMIUM"}, "dark")
	flags.SetFor("theme", user{Plan: "PREMIUM", Attributes: object{"seats": 5}}, "gold")
	flags.Define(`{"flags": [` + flag("defined", `"target_plans": ["FREE"]`) + `]}`)
	flags.SetFor("defined", user{Role: "ADMIN"}, true)

	equal(t, flags.BoolValue("new", ana, false), true)
	equal(t, flags.BoolValue("new", user{}, true), false)
	equal(t, flags.StringValue("theme", ana, ""), "light")
	equal(t, flags.StringValue("theme", user{Plan: "PREMIUM"}, ""), "dark")
	equal(t, flags.StringValue("theme", user{Plan: "PREMIUM", Attributes: object{"seats": 5}}, ""), "gold")
	equal(t, flags.BoolValue("defined", user{Plan: "FREE"}, true), false)
	equal(t, flags.BoolValue("defined", user{Plan: "FREE", Role: "ADMIN"}, false), true)
	flags.Remove("theme")
	equal(t, flags.Details("theme", ana, nil).ErrorCode, bandera.ErrFlagNotFound)
}

func TestInMemorySimulatesStatesAndTimeAndRecords(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.Define(`{"flags": [` + flag("f", `"rollout_percentage": 100, "end_date": "2026-01-01T06:00:00Z"`) + `]}`)
	flags.SetTime(newYear)
	flags.IsEnabled("f", ana)
	flags.SetTime(newYear.Add(-time.Millisecond))
	for _, state := range []bandera.State{bandera.StateNotReady, bandera.StateCached, bandera.StateStale, bandera.StateLive} {
		flags.SetState(state)
		flags.IsEnabled("f", ana)
	}
	var reasons []bandera.Reason
	for _, evaluation := range flags.Evaluations() {
		reasons = append(reasons, evaluation.Reason)
	}
	equal(t, reasons, []bandera.Reason{"DISABLED", "ERROR", "CACHED", "STALE", "STATIC"})

	flags.Track(bandera.EventOf("click", 2, object{"flag": "f", "variant": "on"}), ana)
	equal(t, flags.Events(), []bandera.TrackedEvent{{Event: bandera.Event{Name: "click", Flag: "f", Variant: "on", Value: 2}, User: ana}})
	flags.ClearRecords()
	equal(t, len(flags.Events())+len(flags.Evaluations()), 0)
}

func TestChangesIncludeDependentFlags(t *testing.T) {
	flags := bandera.NewInMemory()
	flags.Define(`{"segments": [{"key": "inner"}, {"key": "outer", ` + rule(is("", "segment", `"inner"`)) + `}], "flags": [` +
		flag("a", rule(is("", "segment", `"outer"`))) + `,` + flag("b", `"prerequisites": [{"flag": "a"}]`) + `,` + flag("c", "") + `]}`)
	notifications, stop := flags.Subscribe()
	defer stop()
	flags.Define(`{"segments": [{"key": "inner", "included": ["ana"]}]}`)
	equal(t, next(t, notifications, bandera.Changed).Flags, []string{"a", "b"})
	flags.Set("b", true)
	equal(t, next(t, notifications, bandera.Changed).Flags, []string{"b"})
	flags.Remove("a")
	equal(t, next(t, notifications, bandera.Changed).Flags, []string{"a"})
}

func TestASlowSubscriberLearnsThatAnyFlagCanHaveChanged(t *testing.T) {
	flags := bandera.NewInMemory()
	notifications, stop := flags.Subscribe()
	for i := 0; i < cap(notifications); i++ {
		flags.Set("f", i)
	}
	stop()
	stop()
	equal(t, receive(t, notifications).Kind, bandera.Ready)
	summary := receive(t, notifications)
	equal(t, summary.Kind == bandera.Changed && summary.Flags == nil && len(notifications) == 0, true)
}
