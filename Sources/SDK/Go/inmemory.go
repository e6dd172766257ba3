package bandera

import (
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/files"
)

// InMemory is a client for tests, whose flags the test sets. It evaluates them like any other
// client, records what it is asked, and needs neither a cluster nor Close. Pass its Client to the
// code under test.
//
// Its methods panic if a value or a definition is invalid, which is a mistake in the test.
type InMemory struct {
	*Client

	// The client's mutex protects these.
	flags *evaluation.Ruleset
	state State
}

// An Evaluation is a call of a getter that [InMemory] has recorded.
type Evaluation struct {
	// Details have the flag's own value, whatever the type of the getter.
	Details[any]
	User EvaluationContext
}

// A TrackedEvent is a call of [Client.Track] that [InMemory] has recorded.
type TrackedEvent struct {
	Event
	User EvaluationContext
	// Metadata is the map that [Client.TrackWithMetadata] got.
	Metadata map[string]any
}

// NewInMemory returns a live client without flags.
func NewInMemory() *InMemory {
	m := &InMemory{Client: newClient(Config{})}
	m.records = new(records)
	m.SetState(StateLive)
	return m
}

// Set gives everybody a value, which can be anything that [json.Marshal] accepts.
func (m *InMemory) Set(key string, value any) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.define(files.Constant(key, value))
}

// SetFor gives a value to the users who have all fields and attributes of match. The latest call
// wins. Other users keep their value; for a new flag, that is false, "", 0 or an empty object.
// Among the attributes, a slice means any of its elements, and a map or a struct all its members.
func (m *InMemory) SetFor(key string, match EvaluationContext, value any) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	definition := files.Constant(key, zeroLike(value))
	if flag := m.flags.Flag(key); flag != nil {
		definition = nil
		must(json.Unmarshal(flag.Source, &definition))
	}
	variations, _ := definition["variations"].([]any)
	if len(variations) == 0 {
		variations = []any{variation("on", true), variation("off", false)}
	}
	// The first and the last variation are the defaults of a definition, and must stay so.
	name := fmt.Sprint("value-", len(variations))
	definition["variations"] = append(variations, variation(name, value), variations[len(variations)-1])
	rules, _ := definition["rules"].([]any)
	rule := map[string]any{"clauses": clausesOf(match), "serve": map[string]any{"variation": name}}
	definition["rules"] = append([]any{rule}, rules...)
	m.define(definition)
}

// Define adds the flags and segments of a JSON text in the format of [Config.FlagFile], for rules
// and percentages.
func (m *InMemory) Define(text string) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	update, err := files.ParseFlags([]byte(text), "")
	must(err)
	must(update.CheckPrograms())
	update.IsSnapshot = false
	m.apply(update)
}

// Remove makes the evaluations of a flag fail with [ErrFlagNotFound].
func (m *InMemory) Remove(key string) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	var update evaluation.Update
	update.SetFlag(key, nil)
	m.apply(update)
}

// SetState simulates a client without flags, with its last-known-good file, or without a node.
func (m *InMemory) SetState(state State) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.state = state
	m.apply(evaluation.Update{})
}

// SetTime fixes the time that the dates of flags are compared with.
func (m *InMemory) SetTime(now time.Time) { m.clock.fixed.Store(&now) }

// Evaluations returns the evaluations so far, the oldest first.
func (m *InMemory) Evaluations() []Evaluation {
	m.records.Lock()
	defer m.records.Unlock()
	return append([]Evaluation(nil), m.records.evaluations...)
}

// Events returns the tracked events so far, the oldest first.
func (m *InMemory) Events() []TrackedEvent {
	m.records.Lock()
	defer m.records.Unlock()
	return append([]TrackedEvent(nil), m.records.events...)
}

// ClearRecords forgets the evaluations and events so far.
func (m *InMemory) ClearRecords() {
	m.records.Lock()
	defer m.records.Unlock()
	m.records.evaluations, m.records.events = nil, nil
}

func (m *InMemory) define(definition map[string]any) {
	source, err := json.Marshal(definition)
	must(err)
	update, err := evaluation.ParseUpdate([]json.RawMessage{source}, nil)
	must(err)
	m.apply(update)
}

// apply needs the mutex.
func (m *InMemory) apply(update evaluation.Update) {
	if update.Revision = 1; m.flags != nil {
		update.Revision += m.flags.Revision
	}
	var changed []string
	m.flags, changed = m.store.Apply(update)
	m.replaceView(func(v *view) {
		if v.ruleset, v.state = m.flags, m.state; m.state == StateNotReady {
			v.ruleset = nil
		}
	})
	if len(changed) > 0 && m.state != StateNotReady {
		m.notifier.send(Notification{Kind: Changed, Flags: changed})
	}
}

func must(err error) {
	if err != nil {
		panic(invalid("InMemory", err))
	}
}

func variation(name string, value any) map[string]any {
	return map[string]any{"name": name, "value": value}
}

// zeroLike returns the zero value of the JSON type of value.
func zeroLike(value any) any {
	text, err := json.Marshal(value)
	must(err)
	switch text[0] {
	case 't', 'f':
		return false
	case '"':
		return ""
	case '[':
		return []any{}
	case '{', 'n':
		return map[string]any{}
	default:
		return 0
	}
}

func clausesOf(match EvaluationContext) []any {
	var clauses []any
	add := func(attribute string, value any) {
		more, err := evaluation.ClausesFor(attribute, value)
		must(err)
		clauses = append(clauses, more...)
	}
	fields := map[string]string{
		"targetingKey": match.TargetingKey,
		"company":      match.Company,
		"plan":         match.Plan,
		"role":         match.Role,
		"region":       match.Region,
	}
	for name, text := range fields {
		if text != "" {
			add(name, text)
		}
	}
	for name, value := range match.Attributes {
		add(name, value)
	}
	return clauses
}

// records are the calls of a client in a test.
type records struct {
	sync.Mutex
	evaluations []Evaluation
	events      []TrackedEvent
}

func (r *records) addEvaluation(user EvaluationContext, details Details[any]) {
	r.Lock()
	defer r.Unlock()
	r.evaluations = append(r.evaluations, Evaluation{details, user.clone()})
}

func (r *records) addEvent(user EvaluationContext, event Event, metadata map[string]any) {
	r.Lock()
	defer r.Unlock()
	r.events = append(r.events, TrackedEvent{event, user.clone(), metadata})
}
