package bandera

import (
	"context"
	"math"
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/usage"
)

// The names of the built-in events, which need a flag.
const (
	// EventView means that the feature was shown.
	EventView = "view"
	// EventClick means that the feature was used.
	EventClick = "click"
	// EventError means that the feature has failed.
	EventError = "error"
	// EventConversion means that the feature has led to a conversion.
	EventConversion = "conversion"
	// EventLatency has a duration in milliseconds as its value.
	EventLatency = "latency"
	// EventFeedback has a score from 0 to 5 as its value.
	EventFeedback = "feedback"
)

const (
	// eligibleError is an error of a user for whom the flag's rollout decides.
	eligibleError = "$eligible_error"
	// Phases list the event of exposures under this name, which Track must not add to.
	evaluationEvent = usage.EvaluationEvent

	eventValueMax          = 1e12
	latencyMillisecondsMax = 30 * 86_400_000
	feedbackMax            = 5
)

// An Event is something that a user has done or experienced.
type Event struct {
	// Name is that of a built-in event, such as [EventClick], or of a metric, such as "order_value".
	Name string
	// Flag is the key of the flag that the event belongs to. Only built-in events need one.
	Flag string
	// Variant is the variation that the user had. The default is the one that the request has read,
	// or else the current one.
	Variant string
	// Value is rounded to thousandths, and must be within ±10¹².
	Value float64
}

// Latency returns the event of a feature that took some time.
func Latency(flag string, duration time.Duration) Event {
	return Event{Name: EventLatency, Flag: flag, Value: float64(duration) / float64(time.Millisecond)}
}

// EventOf returns the event of a tracking call in OpenFeature, whose attributes flag and variant
// set these members.
func EventOf(name string, value float64, attributes map[string]any) Event {
	flag, _ := attributes["flag"].(string)
	variant, _ := attributes["variant"].(string)
	return Event{name, flag, variant, value}
}

// Track counts an event, and never waits. A built-in event counts for its flag, and for the flag's
// experiment or guardrails. Another event counts for all experiments and guardrails that measure it,
// or only for those of its flag if it has one.
//
// An event of an unknown flag counts for nothing. One with an invalid value, or a built-in event
// without a flag, counts in [Status.Dropped].
func (c *Client) Track(event Event, user EvaluationContext) { c.TrackWithMetadata(event, user, nil) }

// TrackWithMetadata is like [Client.Track], with details for an environment that keeps events. It
// encodes them during the call, as encoding/json does. The event is kept without them if that fails,
// or if they exceed 4 KiB or 8 levels.
func (c *Client) TrackWithMetadata(event Event, user EvaluationContext, metadata map[string]any) {
	if c.records != nil {
		c.records.addEvent(user, event, metadata)
	}
	ruleset := c.view.Load().ruleset
	if c.reporter == nil || event.Name == evaluationEvent || event.Name == eligibleError {
		return
	}
	w := c.worker(&user)
	defer c.workers.Put(w)
	switch {
	case !event.isValid():
		w.usage.Lock().Drop()
		w.usage.Unlock()
	case !event.isBuiltIn():
		w.trackCustom(event, ruleset, metadata)
	case ruleset != nil:
		if result := w.Evaluate(ruleset, event.Flag); result.Flag != nil {
			if request := user.request.of(c); request != nil {
				fill(&event.Variant, request.variant(event.Flag, &w.Context))
			}
			read := w.reading(result)
			fill(&event.Variant, read.variant)
			w.trackBuiltIn(event, &read, w.Now, metadata)
		}
	}
}

// Flush reports all counts and raw events now, and waits until the cluster has committed them, so that
// they survive the crash of a node. Otherwise it returns an error, and the client keeps trying.
func (c *Client) Flush(ctx context.Context) error {
	if c.reporter == nil {
		return nil
	}
	c.reporter.flushes.Add(1)
	defer c.reporter.flushes.Add(-1)
	unsent, unconfirmed := c.reporter.flush(ctx)
	if unsent != nil {
		return unsent
	}
	return unconfirmed
}

func (e *Event) isBuiltIn() bool {
	switch e.Name {
	case EventView, EventClick, EventError, EventConversion, EventLatency, EventFeedback:
		return true
	default:
		return false
	}
}

func (e *Event) isValid() bool {
	switch {
	case e.isBuiltIn() && e.Flag == "":
		return false
	case e.Name == EventLatency:
		return 0 <= e.Value && e.Value <= latencyMillisecondsMax
	case e.Name == EventFeedback:
		return 0 <= e.Value && e.Value <= feedbackMax
	default:
		return math.Abs(e.Value) <= eventValueMax
	}
}

func (e *Event) thousandths() int64 {
	if e.isBuiltIn() && e.Name != EventLatency && e.Name != EventFeedback {
		return 0
	}
	return int64(math.Round(e.Value * 1_000))
}

func (e *Event) addTo(counts *usage.Counts) {
	switch e.Name {
	case EventView:
		counts.Views++
	case EventClick:
		counts.Clicks++
	case EventError:
		counts.Errors++
	case EventConversion:
		counts.Conversions++
	case EventLatency:
		counts.Latencies++
		counts.LatencyMicroseconds += uint64(e.thousandths())
	case EventFeedback:
		counts.Feedbacks++
		counts.FeedbackThousandths += uint64(e.thousandths())
	}
}

// A reading is an evaluation of a flag, as far as its built-in events depend on it.
type reading struct {
	flag    *evaluation.Flag
	variant string
	// unit is valid until the worker is used again.
	unit               string
	hasUnit, isExposed bool
}

// reading describes the last evaluation, whose flag exists.
func (w *worker) reading(result evaluation.Result) reading {
	read := reading{flag: result.Flag, variant: result.Variant()}
	if exposure, ok := w.Exposure(result); ok {
		read.unit, read.hasUnit, read.isExposed = exposure.Unit, true, exposure.Bypass == ""
	} else if read.flag.Phase != nil {
		read.unit, read.hasUnit = w.Unit(read.flag)
	}
	return read
}

func (w *worker) trackBuiltIn(event Event, read *reading, now func() int64, metadata map[string]any) {
	event.addTo(w.usage.Lock().Count(read.flag.Key, event.Variant, &w.Context))
	w.usage.Unlock()

	phase := read.flag.Phase
	if read.hasUnit && phase.Measures(event.Name) {
		w.trackOutcome(phase, read.unit, event.Name, event.thousandths(), now())
	}
	if read.isExposed && event.Name == EventError && phase.Measures(eligibleError) {
		w.trackOutcome(phase, read.unit, eligibleError, 0, now())
	}
	if w.usage.CollectsRaw() {
		w.addRaw(event, read.flag, now(), metadata)
	}
}

// trackCustom accepts a nil ruleset, because a raw event needs no flags.
func (w *worker) trackCustom(event Event, ruleset *evaluation.Ruleset, metadata map[string]any) {
	if ruleset != nil {
		for _, flag := range ruleset.Measured() {
			if event.Flag != "" && event.Flag != flag.Key || !flag.Phase.Measures(event.Name) {
				continue
			}
			if unit, ok := w.Unit(flag); ok {
				w.trackOutcome(flag.Phase, unit, event.Name, event.thousandths(), w.Clock())
			}
		}
	}
	if event.Name == "" {
		return
	}
	w.usage.AskAboutEvents()
	if !w.usage.CollectsRaw() {
		return
	}
	var result evaluation.Result
	if event.Flag == "" {
		event.Variant = ""
	} else if ruleset != nil {
		result = w.Evaluate(ruleset, event.Flag)
		fill(&event.Variant, result.Variant())
	}
	w.addRaw(event, result.Flag, w.Clock(), metadata)
}

func (w *worker) addRaw(event Event, flag *evaluation.Flag, now int64, metadata map[string]any) {
	raw := usage.RawEvent{
		Name:        event.Name,
		Flag:        event.Flag,
		Variant:     event.Variant,
		Time:        now,
		Thousandths: event.thousandths(),
		Metadata:    usage.EncodeMetadata(metadata),
	}
	if flag != nil {
		raw.Revision = flag.Metadata.Revision
	}
	w.usage.AddRaw(&raw, &w.Context)
}

func (w *worker) trackOutcome(phase *evaluation.Phase, unit, name string, thousandths, now int64) {
	w.observe(phase, &usage.Observation{
		Unit:        unit,
		Event:       name,
		Thousandths: thousandths,
		Time:        now,
		KeepsTime:   phase.HasWindow,
		KeepsValue:  phase.HasPercentile(name),
	})
}
