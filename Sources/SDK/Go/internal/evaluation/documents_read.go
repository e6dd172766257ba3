package evaluation

import "bandera.example/sdk/internal/jsonread"

func readFlag(r *jsonread.Reader) (d flagDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "key":
			d.Key = r.Text()
		case "level":
			d.Level = int(r.Uint(31))
		case "revision":
			d.Revision = r.Uint(64)
		case "archived":
			d.Archived = r.Bool()
		case "enabled":
			d.Enabled = r.Bool()
		case "status":
			d.Status = r.Text()
		case "start_date":
			d.StartDate = r.Any()
		case "end_date":
			d.EndDate = r.Any()
		case "client_side":
			d.IsServerOnly = !r.IsNull() && !r.Bool()
		case "variations":
			d.Variations = jsonread.List(r, readVariation)
		case "on_variation":
			d.OnVariation = r.Text()
		case "off_variation":
			d.OffVariation = r.Text()
		case "prerequisites":
			d.Prerequisites = jsonread.List(r, readPrerequisite)
		case "overrides":
			d.Overrides = jsonread.List(r, readOverride)
		case "targets":
			d.Targets = jsonread.List(r, readTarget)
		case "target_plans":
			d.TargetPlans = r.Texts()
		case "target_roles":
			d.TargetRoles = r.Texts()
		case "target_companies":
			d.TargetCompanies = r.Texts()
		case "target_regions":
			d.TargetRegions = r.Texts()
		case "rules":
			d.Rules = jsonread.List(r, readRule)
		case "rollout_percentage":
			d.RolloutPercentage = r.Float()
		case "weights":
			d.Weights = jsonread.List(r, readWeight)
		case "salt":
			d.Salt = r.Text()
		case "bucket_by":
			d.BucketBy = r.Text()
		case "hashing":
			d.Hashing = readHashing(r)
		case "weights_hashing":
			d.WeightsHashing = readHashing(r)
		case "release":
			d.Release = r.Uint(64)
		case "phase":
			d.Phase = readPhase(r)
		case "name":
			d.Name = r.Text()
		case "owner":
			d.Owner = r.Text()
		case "tags":
			d.Tags = r.Texts()
		case "temporary_until":
			d.TemporaryUntil = r.Text()
		}
	})
	return d
}

func readPrerequisite(r *jsonread.Reader) (d prerequisiteDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "flag":
			d.Flag = r.Text()
		case "variations":
			d.Variations = r.Texts()
		}
	})
	return d
}

func readOverride(r *jsonread.Reader) (d overrideDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "level":
			d.Level = r.Text()
		case "subject":
			d.Subject = r.Text()
		case "variation":
			d.Variation = r.Text()
		case "locked":
			d.Locked = r.Bool()
		}
	})
	return d
}

func readTarget(r *jsonread.Reader) (d targetDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "attribute":
			d.Attribute = r.Text()
		case "values":
			d.Values = r.Texts()
		case "variation":
			d.Variation = r.Text()
		}
	})
	return d
}

func readRule(r *jsonread.Reader) (d ruleDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "clauses":
			d.Clauses = jsonread.List(r, readClause)
		case "serve":
			d.Serve = readServe(r)
		}
	})
	return d
}

func readServe(r *jsonread.Reader) (d serveDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "variation":
			d.Variation = r.Text()
		case "weights":
			d.Weights = jsonread.List(r, readWeight)
		case "bucket_by":
			d.BucketBy = r.Text()
		case "hashing":
			d.Hashing = readHashing(r)
		}
	})
	return d
}

func readWeight(r *jsonread.Reader) (d weightDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "variation":
			d.Variation = r.Text()
		case "weight":
			d.Weight = r.Float()
		}
	})
	return d
}

func readClause(r *jsonread.Reader) (d clauseDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "attribute":
			d.Attribute = r.Text()
		case "operator":
			d.Operator = r.Text()
		case "values":
			d.Values = readList(r)
		case "negate":
			d.Negate = r.Bool()
		case "ignore_case":
			d.IgnoreCase = r.Bool()
		case "lenient":
			d.Lenient = r.Bool()
		case "programs":
			d.Programs = jsonread.List(r, readProgram)
		}
	})
	return d
}

func readProgram(r *jsonread.Reader) *programDocument {
	if r.IsNull() {
		return nil
	}
	d := new(programDocument)
	r.Object(func(name []byte) {
		switch string(name) {
		case "classes":
			d.Classes = jsonread.List(r, readRanges)
		case "code":
			d.Code = jsonread.List(r, readList)
		}
	})
	return d
}

func readHashing(r *jsonread.Reader) (d hashingDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "algorithm":
			d.Algorithm = r.Text()
		case "prefix":
			d.Prefix = r.Text()
		case "suffix":
			d.Suffix = r.Text()
		case "seed":
			d.Seed = uint32(r.Uint(32))
		case "positions":
			d.Positions = r.Uint(64)
		}
	})
	return d
}

func readPhase(r *jsonread.Reader) *phaseDocument {
	if r.IsNull() {
		return nil
	}
	d := new(phaseDocument)
	r.Object(func(name []byte) {
		switch string(name) {
		case "id":
			d.ID = r.Uint(64)
		case "experiment":
			d.Experiment = r.Uint(64)
		case "events":
			d.Events = r.Texts()
		case "percentile_events":
			d.PercentileEvents = r.Texts()
		case "window_seconds":
			d.WindowSeconds = r.Uint(64)
		}
	})
	return d
}

func readSegment(r *jsonread.Reader) (d segmentDocument) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "key":
			d.Key = r.Text()
		case "level":
			d.Level = int(r.Uint(31))
		case "attribute":
			d.Attribute = r.Text()
		case "included":
			d.Included = r.Texts()
		case "excluded":
			d.Excluded = r.Texts()
		case "rules":
			d.Rules = jsonread.List(r, readRule)
		}
	})
	return d
}

func readPosition(r *jsonread.Reader) (d positionDocument) {
	d.To = 100
	r.Object(func(name []byte) {
		switch string(name) {
		case "hashing":
			d.Hashing = readHashing(r)
		case "from":
			d.From = r.Float()
		case "to":
			if !r.IsNull() {
				d.To = r.Float()
			}
		}
	})
	return d
}

func readVariation(r *jsonread.Reader) (d Variation) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "name":
			d.Name = r.Text()
		case "value":
			d.Value = r.Any()
		}
	})
	return d
}

func readList(r *jsonread.Reader) []any { return jsonread.List(r, (*jsonread.Reader).Any) }

func readRanges(r *jsonread.Reader) []rune {
	return jsonread.List(r, func(r *jsonread.Reader) rune { return rune(r.Uint(31)) })
}
