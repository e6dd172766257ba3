package evaluation

import (
	"fmt"
	"math"
	"strings"

	"bandera.example/sdk/internal/jsonread"
)

// A Flag is a compiled flag. It is immutable.
type Flag struct {
	Definition
	Metadata Metadata
	// IsClientSide is whether web pages can receive the flag's value.
	IsClientSide bool
	// Phase is nil unless an experiment or a guarded release measures the flag.
	Phase *Phase

	isUnusable  bool
	isActive    bool
	hasDates    bool
	isAlwaysOff bool
	start, end  int64
	off         *Variation

	prerequisites []prerequisite
	overrides     overrides
	targets       []target
	audience      []audience
	rules         []rule

	rollout   uint32
	bucketing bucketing
	inside    split
}

// A Definition has what flags and segments share.
type Definition struct {
	Key   string
	Level int
	// Source is the JSON that was compiled.
	Source []byte

	dependencies []name
	lacksProgram bool
}

// A Variation is a named value, in the types of encoding/json.
type Variation struct {
	Name  string
	Value any
}

// Metadata describes a flag.
type Metadata struct {
	Name           string
	Owner          string
	Tags           string
	TemporaryUntil string
	Revision       uint64
}

type prerequisite struct {
	flag       string
	variations set[string]
}

type target struct {
	attribute reference
	units     unitSet
	variation *Variation
}

type audience struct {
	field   field
	members set[string]
}

type rule struct {
	clauses []clause
	split   split
}

// ParseFlag compiles the JSON of a flag. The flag keeps source.
func ParseFlag(source []byte) (*Flag, error) {
	r := jsonread.New(source)
	d := readFlag(r)
	if err := finish(r, "flag", d.Key, d.Level); err != nil {
		return nil, err
	}
	d.applyDefaults()
	flag := &Flag{
		Definition:   Definition{Key: d.Key, Level: d.Level, Source: source},
		Metadata:     Metadata{d.Name, d.Owner, strings.Join(d.Tags, ","), d.TemporaryUntil, d.Revision},
		IsClientSide: !d.Archived && d.Status != "draft" && !d.IsServerOnly,
		isUnusable:   d.Archived,
		isActive:     d.Enabled && d.Status == "active",
		off:          d.variation(d.OffVariation),
	}
	if d.Archived || d.Level > Level {
		return flag, nil
	}
	flag.isUnusable = flag.off == nil || d.variation(d.OnVariation) == nil
	if err := flag.compileDates(&d); err != nil {
		return nil, err
	}
	flag.compileTargeting(&d)
	flag.compileRollout(&d)
	flag.Phase = compilePhase(&d)
	return flag, nil
}

// Check finds the slips that would silently give other values, in a flag that no node has validated.
func (f *Flag) Check() error {
	if f.Level > Level {
		return nil
	}
	d := readFlag(jsonread.New(f.Source))
	d.applyDefaults()
	if d.variation(d.OnVariation) == nil || d.variation(d.OffVariation) == nil {
		return fmt.Errorf("flag %q lacks its on or its off variation", f.Key)
	}
	for _, variation := range d.Variations {
		if variation.Value == nil {
			return fmt.Errorf("a value of %q is null", f.Key)
		}
	}
	switch d.Status {
	case "draft", "active", "paused", "completed", "rolled_back":
		return nil
	default:
		return fmt.Errorf("flag %q: status must be draft, active, paused, completed or rolled_back", f.Key)
	}
}

func (d *flagDocument) applyDefaults() {
	if len(d.Variations) == 0 {
		d.Variations = []Variation{{"on", true}, {"off", false}}
	}
	d.OnVariation = or(d.OnVariation, d.Variations[0].Name)
	d.OffVariation = or(d.OffVariation, d.Variations[len(d.Variations)-1].Name)
	d.Status = or(d.Status, "draft")
	d.Salt = or(d.Salt, d.Key)
}

// variation returns nil if the flag has no variation of this name.
func (d *flagDocument) variation(name string) *Variation {
	for i := range d.Variations {
		if d.Variations[i].Name == name {
			return &d.Variations[i]
		}
	}
	return nil
}

func (f *Flag) compileDates(d *flagDocument) error {
	date := func(member any, fallback int64) (int64, bool) {
		if member == nil {
			return fallback, true
		}
		f.hasDates = true
		return timeOf(literal(member))
	}
	var ok bool
	if f.start, ok = date(d.StartDate, math.MinInt64); !ok {
		return fmt.Errorf("flag %q: start_date is not an RFC 3339 time", d.Key)
	}
	if f.end, ok = date(d.EndDate, math.MaxInt64); !ok {
		return fmt.Errorf("flag %q: end_date is not an RFC 3339 time", d.Key)
	}
	return nil
}

func (f *Flag) compileTargeting(d *flagDocument) {
	for _, p := range d.Prerequisites {
		f.prerequisites = append(f.prerequisites, prerequisite{p.Flag, setOf(p.Variations)})
		f.dependencies = append(f.dependencies, name{key: p.Flag})
	}
	f.overrides = compileOverrides(d)
	for _, t := range d.Targets {
		attribute := parseReference(t.Attribute)
		f.targets = append(f.targets, target{attribute, unitSetOf(t.Values), d.variation(t.Variation)})
	}
	restrict := func(field field, members []string) {
		if len(members) > 0 {
			f.audience = append(f.audience, audience{field, setOf(members)})
		}
	}
	restrict(plan, d.TargetPlans)
	restrict(role, d.TargetRoles)
	restrict(company, d.TargetCompanies)
	restrict(region, d.TargetRegions)

	for _, r := range d.Rules {
		fallback := r.Serve.Variation
		if count := len(r.Serve.Weights); count > 0 {
			fallback = r.Serve.Weights[count-1].Variation
		}
		bucketing := compileBucketing(or(r.Serve.BucketBy, d.BucketBy), r.Serve.Hashing, d.Salt+".")
		split := compileSplit(d, r.Serve.Weights, fallback, bucketing)
		f.rules = append(f.rules, rule{f.compileClauses(r.Clauses), split})
	}
}

func (f *Flag) compileRollout(d *flagDocument) {
	f.rollout = bucketsOf(d.RolloutPercentage)
	f.bucketing = compileBucketing(d.BucketBy, d.Hashing, d.Salt+".")
	byWeights := compileBucketing(d.BucketBy, d.WeightsHashing, d.Salt+".weights.")
	f.inside = compileSplit(d, d.Weights, d.OnVariation, byWeights)
	f.isAlwaysOff = f.rollout == 0 || len(f.inside.shares) == 1 && f.inside.shares[0].variation == f.off
}
