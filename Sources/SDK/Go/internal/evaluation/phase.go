package evaluation

// A Phase is the period in which an experiment or a guarded release measures a flag.
type Phase struct {
	Flag string
	ID   uint64
	// HasWindow is whether the time of each outcome matters.
	HasWindow bool

	isRelease        bool
	events           set[string]
	percentileEvents set[string]
	arms             []string // The variations of an experiment.
}

// An Exposure says that a unit has met a measured flag.
type Exposure struct {
	// Unit is valid until the evaluator is used again.
	Unit string
	Arm  int
	// Bypass is the variation, if it was served without the randomization. There is no arm then.
	Bypass string
}

func compilePhase(d *flagDocument) *Phase {
	if d.Phase == nil {
		return nil
	}
	phase := &Phase{
		Flag:             d.Key,
		ID:               d.Phase.ID,
		HasWindow:        d.Phase.WindowSeconds > 0,
		isRelease:        d.Release != 0 && d.Release == d.Phase.Experiment,
		events:           setOf(d.Phase.Events),
		percentileEvents: setOf(d.Phase.PercentileEvents),
	}
	for _, weight := range d.Weights {
		phase.arms = append(phase.arms, weight.Variation)
	}
	return phase
}

// Measures reports whether an event is an outcome of the phase.
func (p *Phase) Measures(event string) bool { return p.events.has(event) }

// HasPercentile reports whether the distribution of an event matters, and not only its sum.
func (p *Phase) HasPercentile(event string) bool { return p.percentileEvents.has(event) }

// Unit returns the unit of e.Context in the phase of a flag. It is valid until the evaluator is
// used again.
func (e *Evaluator) Unit(flag *Flag) (string, bool) {
	if !flag.Phase.isRelease && !e.isInside(flag) {
		return "", false
	}
	return e.unitOf(e.lookUp(&flag.bucketing.attribute))
}

// Exposure returns the exposure or the bypass that the last evaluation is, if it is one.
func (e *Evaluator) Exposure(result Result) (exposure Exposure, ok bool) {
	flag := result.Flag
	if result.Variation == nil || flag.Phase == nil {
		return exposure, false
	}
	if e.reachedRollout {
		exposure.Arm, ok = e.arm(flag, result.Variation.Name)
	}
	if !ok && e.isBypass(flag, result.Reason) {
		exposure.Bypass, ok = result.Variation.Name, true
	}
	if ok {
		exposure.Unit, ok = e.Unit(flag)
	}
	return exposure, ok
}

func (e *Evaluator) arm(flag *Flag, variation string) (int, bool) {
	if flag.Phase.isRelease {
		if e.isInside(flag) {
			return 1, true
		}
		return 0, true
	}
	for i, name := range flag.Phase.arms {
		if name == variation {
			return i, true
		}
	}
	return 0, false
}

func (e *Evaluator) isBypass(flag *Flag, reason Reason) bool {
	phase := flag.Phase
	if phase.isRelease || !phase.HasWindow {
		return false
	}
	if reason == PrerequisiteFailed {
		for _, p := range flag.prerequisites {
			if other := e.ruleset.Flag(p.flag); other != nil && other.Metadata.Revision > phase.ID {
				return true
			}
		}
	}
	return flag.Metadata.Revision > phase.ID || reason == TargetingMatch || reason == Disabled
}

func (e *Evaluator) isInside(flag *Flag) bool {
	if flag.rollout >= buckets {
		return true
	}
	bucket, ok := flag.bucketing.bucket(e)
	return ok && bucket < flag.rollout
}
