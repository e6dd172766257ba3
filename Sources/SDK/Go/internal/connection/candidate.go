package connection

import (
	"math"
	"math/rand"
	"time"
)

const (
	backoffMin = 50 * time.Millisecond
	backoffMax = 5 * time.Second

	samplesMax    = 8
	confirmations = 3
	nearerMin     = 10 * time.Millisecond
)

// Backoff returns the wait after a number of failures in a row: doubling, capped, and shortened by
// up to half, so that clients that failed together do not return together.
func Backoff(failures int, random *rand.Rand) time.Duration {
	full := backoffMin
	for ; failures > 1 && full < backoffMax; failures-- {
		full *= 2
	}
	if full > backoffMax {
		full = backoffMax
	}
	return full - Between(0, full/2, random)
}

// Between returns a random duration from shortest to longest.
func Between(shortest, longest time.Duration, random *rand.Rand) time.Duration {
	return shortest + time.Duration(random.Int63n(int64(longest-shortest)+1))
}

// A candidate is a URL, and what the client knows of the node behind it.
type candidate struct {
	url          string
	isConfigured bool
	isDialing    bool

	// As the cluster tells.
	node          uint64 // 0 if unknown.
	region        string
	isRelay       bool
	isUnreachable bool
	isLagging     bool
	estimate      time.Duration // The round trip from the home region, or 0.

	// As the client has found.
	distance     distance
	failures     int
	notBefore    time.Time
	soonest      time.Time // The limit to which Hurry advances notBefore.
	healthySince time.Time // Zero after a failure.
	lastProbe    time.Time
	failedProbes int     // In a row, up to probeDoublingsMax.
	pauseFactor  float64 // Keeps the probes of many clients apart.
}

func (c *candidate) roundTrip() time.Duration {
	switch {
	case c.distance.isKnown():
		return c.distance.shortest()
	case c.estimate > 0:
		return c.estimate
	default:
		return math.MaxInt64
	}
}

// A distance is the latest round trips to a node. Jitter only adds to them, so the shortest counts.
type distance struct {
	samples []time.Duration
	streak  int // Measurements in a row that have succeeded.
}

func (d *distance) add(roundTrip time.Duration) {
	if len(d.samples) == samplesMax {
		d.samples = d.samples[1:]
	}
	d.samples, d.streak = append(d.samples, roundTrip), d.streak+1
}

func (d *distance) isKnown() bool          { return len(d.samples) > 0 }
func (d *distance) isConfirmed() bool      { return d.streak >= confirmations }
func (d *distance) isBeingConfirmed() bool { return d.streak > 0 && !d.isConfirmed() }

func (d *distance) shortest() time.Duration {
	shortest := d.samples[0]
	for _, sample := range d.samples {
		if sample < shortest {
			shortest = sample
		}
	}
	return shortest
}

// exceeds reports whether the distance is clearly longer than a round trip: by 10 ms and an eighth.
func (d *distance) exceeds(roundTrip time.Duration) bool {
	if !d.isKnown() {
		return false
	}
	gain := d.shortest() - roundTrip
	return gain > nearerMin && gain > d.shortest()/8
}

func (d *distance) mayBeNearer(other *distance) bool {
	return d.isKnown() && other.exceeds(d.shortest())
}

// isNearer reports whether each of the latest round trips is clearly shorter than the best of other.
func (d *distance) isNearer(other *distance) bool {
	if !d.isConfirmed() || !other.isConfirmed() {
		return false
	}
	for _, sample := range d.samples[len(d.samples)-confirmations:] {
		if !other.exceeds(sample) {
			return false
		}
	}
	return true
}
