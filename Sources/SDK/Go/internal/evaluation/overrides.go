package evaluation

// overrides are a flag's overrides by level, from the highest to the nearest.
type overrides []overrideLevel

type overrideLevel struct {
	field     field // noField if the level applies to everybody.
	bySubject map[string]*override
}

type override struct {
	variation *Variation
	isLocked  bool
}

var overrideLevels = [...]struct {
	name  string
	field field
}{{"platform", noField}, {"organization", noField}, {"plan", plan}, {"company", company}, {"user", targetingKey}}

func compileOverrides(d *flagDocument) overrides {
	var levels overrides
	for _, level := range overrideLevels {
		bySubject := map[string]*override{}
		for _, o := range d.Overrides {
			if level.field == noField {
				o.Subject = ""
			} else if o.Subject == "" {
				continue
			}
			if o.Level == level.name && bySubject[o.Subject] == nil {
				bySubject[o.Subject] = &override{d.variation(o.Variation), o.Locked}
			}
		}
		if len(bySubject) > 0 {
			levels = append(levels, overrideLevel{level.field, bySubject})
		}
	}
	return levels
}

// find returns the highest locked override that applies, or else the nearest, or nil.
func (levels overrides) find(e *Evaluator) *override {
	var nearest *override
	for _, level := range levels {
		if found := level.bySubject[e.field(level.field)]; found != nil {
			if found.isLocked {
				return found
			}
			nearest = found
		}
	}
	return nearest
}
