// Package evaluation compiles flags and segments, and evaluates them as the SDK specification says.
// It performs no I/O.
package evaluation

// Level is the evaluation level that this package implements.
const Level = 2

const (
	stepsMax             = 10_000
	prerequisiteDepthMax = 16
	segmentDepthMax      = 8
	scannedBytesMax      = 8_192
)

// Context is the user that a flag is evaluated for.
type Context struct {
	TargetingKey string
	Company      string
	Plan         string
	Role         string
	Region       string
	Attributes   map[string]any
}

// An Evaluator evaluates flags for one context at a time. It owns all memory that an evaluation
// needs, so reusing it avoids allocations. It is not safe for concurrent use.
type Evaluator struct {
	// Context is the subject of the next evaluations.
	Context Context
	// Defaults has the attributes that apply if Context lacks them.
	Defaults map[string]any
	// Clock returns the time in milliseconds since 1970.
	Clock func() int64
	// Unreadable names an attribute that the last evaluation could not compare, or is empty.
	Unreadable string

	ruleset        *Ruleset
	steps          int
	failure        *Failure // Ends the evaluation from any depth.
	now            int64
	hasNow         bool
	reachedRollout bool

	// As in the reference that was looked up last.
	attribute string
	readsTime bool

	list    any      // The slice or array that was converted last, possibly behind pointers.
	digits  [32]byte // The text of the number that is being compared.
	buffer  []byte   // A text that is being folded or hashed.
	threads threads
}

// Evaluate returns the result of a flag for e.Context.
func (e *Evaluator) Evaluate(ruleset *Ruleset, key string) Result {
	e.ruleset, e.steps, e.failure, e.hasNow, e.reachedRollout = ruleset, stepsMax, nil, false, false
	e.Unreadable = ""
	flag := ruleset.Flag(key)
	result := e.evaluate(flag, 0)
	if e.failure != nil {
		result = failed(e.failure)
	}
	if result.Failure != FlagNotFound {
		result.Flag = flag
	}
	return result
}

// Now returns the time of the last evaluation. The clock costs as much as a simple evaluation, so
// it is read only on demand.
func (e *Evaluator) Now() int64 {
	if !e.hasNow {
		e.now, e.hasNow = e.Clock(), true
	}
	return e.now
}

func (e *Evaluator) evaluate(flag *Flag, depth int) Result {
	switch {
	case flag == nil || flag.isUnusable:
		return failed(FlagNotFound)
	case flag.Level > Level:
		e.abort(laterLevel)
		return failed(laterLevel)
	case !flag.isActive || flag.hasDates && (e.Now() < flag.start || e.Now() >= flag.end):
		return served(flag.off, Disabled)
	}
	for i := range flag.prerequisites {
		if !e.meets(&flag.prerequisites[i], depth) {
			return served(flag.off, PrerequisiteFailed)
		}
	}
	if override := flag.overrides.find(e); override != nil {
		return served(override.variation, TargetingMatch)
	}
	for i := range flag.targets {
		if target := &flag.targets[i]; target.units.contains(e, e.lookUp(&target.attribute)) {
			return served(target.variation, TargetingMatch)
		}
	}
	for _, audience := range flag.audience {
		if text := e.field(audience.field); text == "" || !audience.members.has(text) {
			return served(flag.off, Default)
		}
	}
	for i := range flag.rules {
		if rule := &flag.rules[i]; e.meetsAll(rule.clauses) {
			return rule.split.serve(e, TargetingMatch)
		}
	}
	e.reachedRollout = depth == 0
	return e.rollOut(flag)
}

func (e *Evaluator) meets(p *prerequisite, depth int) bool {
	if depth >= prerequisiteDepthMax || !e.spend(1) {
		return false
	}
	result := e.evaluate(e.ruleset.Flag(p.flag), depth+1)
	switch result.Reason {
	case Disabled, PrerequisiteFailed, Error:
		return false
	default:
		return p.variations.has(result.Variation.Name)
	}
}

func (e *Evaluator) rollOut(flag *Flag) Result {
	switch {
	case flag.isAlwaysOff:
		return served(flag.off, Static)
	case flag.rollout >= buckets:
		return flag.inside.serve(e, Static)
	}
	bucket, ok := flag.bucketing.bucket(e)
	switch {
	case !ok:
		return failed(unitMissing)
	case bucket >= flag.rollout:
		return served(flag.off, Split)
	default:
		return flag.inside.serve(e, Split)
	}
}

// spend takes steps from the budget, and reports whether it had them.
func (e *Evaluator) spend(steps int) bool {
	if steps > e.steps {
		e.steps = 0
		return false
	}
	e.steps -= steps
	return true
}

// abort makes the evaluation fail. It runs to its end, but quickly, because no budget is left.
func (e *Evaluator) abort(failure *Failure) {
	if e.failure == nil {
		e.failure, e.steps = failure, 0
	}
}
