package usage

import (
	"encoding/binary"

	"bandera.example/sdk/internal/evaluation"
)

const (
	textBytesMax = 1_024
	others       = "(others)"
	phasesMax    = 4_096
)

var (
	usageLimit = limit{rows: 16_384, keyBytes: 2 << 20}
	// Above usageLimit, there is still room to count by flag and variant alone.
	othersLimit       = limit{rows: 32_768, keyBytes: 4 << 20}
	usersLimit        = limit{rows: 65_536, keyBytes: 4 << 20}
	observationsLimit = limit{rows: 131_072, keyBytes: 8 << 20}
)

// Counts are the events of one variant and one kind of user.
type Counts struct {
	Evaluations         uint64 `json:"evaluations,omitempty"`
	Views               uint64 `json:"views,omitempty"`
	Clicks              uint64 `json:"clicks,omitempty"`
	Errors              uint64 `json:"errors,omitempty"`
	Conversions         uint64 `json:"conversions,omitempty"`
	Latencies           uint64 `json:"latencies,omitempty"`
	LatencyMicroseconds uint64 `json:"latency_microseconds,omitempty"`
	Feedbacks           uint64 `json:"feedbacks,omitempty"`
	FeedbackThousandths uint64 `json:"feedback_thousandths,omitempty"`
}

func (c *Counts) events() uint64 {
	return c.Evaluations + c.Views + c.Clicks + c.Errors + c.Conversions + c.Latencies + c.Feedbacks
}

// A Phase identifies the phase of an experiment or a guarded release.
type Phase struct {
	Flag string `json:"flag"`
	ID   uint64 `json:"phase"`
}

// An Observation is an outcome if it has an Event, a bypass if it has a Bypass, and otherwise an
// exposure.
type Observation struct {
	Phase  Phase
	Unit   string
	Event  string
	Bypass string
	Arm    int
	Labels Labels // Only of an exposure.
	Time   int64
	// Thousandths is the value of an outcome.
	Thousandths int64
	// KeepsTime prevents adding the observation to those of other times.
	KeepsTime bool
	// KeepsValue prevents adding an outcome to those whose value differs in two significant digits.
	KeepsValue bool
}

// Labels name the slices that an exposure belongs to.
type Labels struct {
	Variant string `json:"variant,omitempty"`
	Company string `json:"company,omitempty"`
	Plan    string `json:"plan,omitempty"`
	Region  string `json:"region,omitempty"`
}

type total struct {
	time  int64
	count uint64
	sum   int64
}

// A Buffer adds up events between two reports. It is not safe for concurrent use.
type Buffer struct {
	start        int64 // The time of the first event, or 0.
	usage        table[Counts]
	users        table[struct{}] // By the index of a row of usage, and the targeting key.
	observations table[total]
	failures     failures
	losses       losses
	asks         bool // Whether to send a report even without rows.

	key       []byte
	discarded Counts
}

// Count returns the counts of a user with a variant, to which the caller adds one event.
func (b *Buffer) Count(flag, variant string, user *evaluation.Context) *Counts {
	key := appendText(appendText(b.key[:0], flag), variant)
	variantEnd := len(key)
	key = appendText(appendText(appendText(appendText(key, user.Company), user.Plan), user.Role), user.Region)
	index, ok := b.usage.find(key, usageLimit)
	if !ok {
		key = appendText(appendText(appendText(appendText(key[:variantEnd], others), others), others), others)
		index, ok = b.usage.find(key, othersLimit)
	}
	b.key = key
	if !ok {
		b.Drop()
		return &b.discarded
	}
	if user.TargetingKey != "" && len(user.TargetingKey) <= textBytesMax {
		b.key = appendText(binary.AppendUvarint(key[:0], uint64(index)), user.TargetingKey)
		if _, ok := b.users.find(b.key, usersLimit); !ok {
			b.Drop()
		}
	}
	return &b.usage.rows[index].value
}

// Observe records an observation. Whether it fits does not depend on its arm.
func (b *Buffer) Observe(o *Observation) {
	if len(o.Unit) > textBytesMax {
		b.losses.addObservations(o.Phase, 1)
		return
	}
	key := appendText(appendText(appendText(appendText(b.key[:0], o.Phase.Flag), o.Unit), o.Event), o.Bypass)
	key = binary.AppendUvarint(binary.AppendUvarint(key, o.Phase.ID), uint64(o.Arm))
	if l := &o.Labels; o.Event == "" && o.Bypass == "" {
		key = appendText(appendText(appendText(appendText(key, l.Variant), l.Company), l.Plan), l.Region)
	}
	if o.KeepsValue {
		key = binary.AppendVarint(key, roundUp(o.Thousandths))
	}
	if o.KeepsTime {
		key = binary.AppendVarint(key, o.Time)
	}
	for {
		b.key = key
		index, ok := b.observations.find(key, observationsLimit)
		if !ok {
			b.losses.addObservations(o.Phase, 1)
			return
		}
		if b.observations.rows[index].value.add(o) {
			return
		}
		key = append(key, 0) // Continues in another row.
	}
}

// roundUp rounds away from zero to two significant digits.
func roundUp(digits int64) int64 {
	scale := int64(1)
	if digits < 0 {
		digits, scale = -digits, -1
	}
	for ; digits > 100; scale *= 10 {
		digits = (digits + 9) / 10
	}
	return digits * scale
}

// add fails if the sum would not be exact in JSON.
func (t *total) add(o *Observation) bool {
	const sumMax = 1<<53 - 1
	sum := t.sum + o.Thousandths
	if t.count > 0 && (sum > sumMax || sum < -sumMax) {
		return false
	}
	if t.count == 0 || o.Time < t.time {
		t.time = o.Time
	}
	t.count, t.sum = t.count+1, sum
	return true
}

// Drop counts an event that is not recorded.
func (b *Buffer) Drop() { b.losses.total++ }

// isUrgent reports whether the buffer cannot wait for the regular report.
func (b *Buffer) isUrgent(isDelivering bool) bool {
	quarter := func(l limit) limit { return limit{l.rows / 4, l.keyBytes / 4} }
	return isDelivering && len(b.observations.rows) > 0 || b.observations.reaches(quarter(observationsLimit)) ||
		b.usage.reaches(quarter(usageLimit)) || b.users.reaches(quarter(usersLimit))
}

func (b *Buffer) reset() {
	b.usage.reset()
	b.users.reset()
	b.observations.reset()
	b.start, b.failures, b.losses, b.asks = 0, nil, losses{}, false
}

// losses are the events that were dropped.
type losses struct {
	total   uint64
	byPhase map[Phase]uint64 // The part of total that a guardrail must know of.
}

func (l *losses) addObservations(phase Phase, count uint64) {
	l.total += count
	l.attribute(phase, count)
}

func (l *losses) attribute(phase Phase, count uint64) {
	if l.byPhase == nil {
		l.byPhase = map[Phase]uint64{}
	}
	if len(l.byPhase) < phasesMax || l.byPhase[phase] > 0 {
		l.byPhase[phase] += count
	}
}

func (l *losses) add(other losses) {
	l.total += other.total
	for phase, count := range other.byPhase {
		l.attribute(phase, count)
	}
}
