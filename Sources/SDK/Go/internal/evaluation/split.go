package evaluation

// A split divides the buckets among one or more variations.
type split struct {
	shares    []share
	bucketing *bucketing // Nil for a single share.
}

type share struct {
	end       uint64
	variation *Variation
}

// compileSplit returns a split that serves fallback if no weight is positive.
func compileSplit(d *flagDocument, weights []weightDocument, fallback string, b bucketing) split {
	var shares []share
	var sum uint64
	for _, w := range weights {
		if size := bucketsOf(w.Weight); size > 0 {
			sum += uint64(size)
			shares = append(shares, share{sum, d.variation(w.Variation)})
		}
	}
	switch len(shares) {
	case 0:
		return split{shares: []share{{variation: d.variation(fallback)}}}
	case 1:
		return split{shares: shares}
	default:
		return split{shares, &b}
	}
}

// serve returns the context's variation. A single variation has the given reason.
func (s *split) serve(e *Evaluator, single Reason) Result {
	if s.bucketing == nil {
		return served(s.shares[0].variation, single)
	}
	bucket, ok := s.bucketing.bucket(e)
	if !ok {
		return failed(unitMissing)
	}
	i := 0
	for i < len(s.shares)-1 && s.shares[i].end <= uint64(bucket) {
		i++
	}
	return served(s.shares[i].variation, Split)
}
