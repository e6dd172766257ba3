package bandera

import (
	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/usage"
)

// A worker has the memory that evaluating and counting need. A pool keeps one for each processor.
type worker struct {
	evaluation.Evaluator
	usage usage.Handle
}

func (c *Client) newWorker() *worker {
	w := &worker{Evaluator: evaluation.Evaluator{Defaults: c.defaults.Attributes, Clock: c.clock.now}}
	if c.reporter != nil {
		w.usage = c.reporter.recorder.NewHandle()
	}
	return w
}

// worker returns a worker for a user, which the caller puts back into c.workers.
func (c *Client) worker(user *EvaluationContext) *worker {
	w := c.workers.Get().(*worker)
	to := &w.Context
	to.TargetingKey, to.Company, to.Plan = user.TargetingKey, user.Company, user.Plan
	to.Role, to.Region, to.Attributes = user.Role, user.Region, user.Attributes
	if len(to.Attributes) > 0 {
		to.FillFields()
	}
	fill(&to.TargetingKey, c.defaults.TargetingKey)
	fill(&to.Company, c.defaults.Company)
	fill(&to.Plan, c.defaults.Plan)
	fill(&to.Role, c.defaults.Role)
	fill(&to.Region, c.defaults.Region)
	return w
}

func fill(field *string, fallback string) {
	if *field == "" {
		*field = fallback
	}
}

// evaluate evaluates and counts a flag. It also returns the view that it has used, and the index of
// the read in the user's request.
func (c *Client) evaluate(key string, user *EvaluationContext) (evaluation.Result, *view, int) {
	v, read := c.view.Load(), noRead
	result, counts := evaluation.Result{Failure: evaluation.NotReady}, true
	if v.ruleset != nil {
		w := c.worker(user)
		if result = w.Evaluate(v.ruleset, key); result.Flag != nil {
			if request := user.request.of(c); request != nil {
				read, counts = request.note(w, result)
			}
			if counts && c.reporter != nil {
				w.countEvaluation(result)
			}
		}
		if w.Unreadable != "" {
			c.noteUnreadable(key, w.Unreadable)
		}
		c.workers.Put(w)
	}
	if counts && result.Failure != nil {
		c.noteFailure(key, result.Failure)
	}
	if counts && c.records != nil {
		c.records.addEvaluation(*user, newDetails[any](key, result, v, nil, asAny))
	}
	return result, v, read
}

func (w *worker) countEvaluation(result evaluation.Result) {
	w.usage.Lock().Count(result.Flag.Key, result.Variant(), &w.Context).Evaluations++
	w.usage.Unlock()

	var exposedIn uint64
	if phase := result.Flag.Phase; phase != nil {
		if exposure, ok := w.Exposure(result); ok {
			if exposure.Bypass == "" {
				exposedIn = phase.ID
			}
			user := &w.Context
			w.observe(phase, &usage.Observation{
				Unit:      exposure.Unit,
				Arm:       exposure.Arm,
				Labels:    usage.Labels{Variant: result.Variant(), Company: user.Company, Plan: user.Plan, Region: user.Region},
				Bypass:    exposure.Bypass,
				Time:      w.Now(),
				KeepsTime: exposure.Bypass != "",
			})
		}
	}
	if w.usage.CollectsRaw() {
		w.usage.AddRaw(&usage.RawEvent{
			Name:     usage.EvaluationEvent,
			Flag:     result.Flag.Key,
			Variant:  result.Variant(),
			Revision: result.Flag.Metadata.Revision,
			Phase:    exposedIn,
			Time:     w.Now(),
		}, &w.Context)
	}
}

func (w *worker) observe(phase *evaluation.Phase, observation *usage.Observation) {
	observation.Phase = usage.Phase{Flag: phase.Flag, ID: phase.ID}
	w.usage.Lock().Observe(observation)
	w.usage.Unlock()
}
