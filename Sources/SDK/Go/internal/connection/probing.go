package connection

import "time"

const (
	probeInterval     = time.Second
	topologyInterval  = 30 * time.Second
	remeasureInterval = 5 * time.Minute
	// Each failed probe doubles probeInterval for its node, so many times.
	probeDoublingsMax = 2
)

// Probed notes the answer to a probe.
func (p *Plan) Probed(url string, topology Topology, roundTrip time.Duration, now time.Time) {
	p.isProbing = false
	c := p.find(url)
	c.failedProbes = 0
	c.distance.add(roundTrip)
	p.learn(c, topology)
	if c.isLagging {
		c.healthySince = time.Time{}
	} else if c.healthySince.IsZero() {
		c.healthySince = now
	}
}

// ProbeFailed notes that a probe had no answer.
func (p *Plan) ProbeFailed(url string) {
	p.isProbing = false
	c := p.find(url)
	c.healthySince, c.distance.streak = time.Time{}, 0
	if c.failedProbes < probeDoublingsMax {
		c.failedProbes++
	}
}

// betterCandidate returns the node to move to, or nil.
func (p *Plan) betterCandidate(now time.Time) *candidate {
	if p.isHome(p.current) {
		return nil
	}
	var nearest *candidate
	isUndecided := false // One move is better than one for each node that is measured.
	for _, c := range p.ranked() {
		isStable := !c.healthySince.IsZero() && now.Sub(c.healthySince) >= p.settings.HomeStableFor
		switch {
		case c == p.current || c.isDialing || c.isLagging || now.Before(c.notBefore):
		case p.isHome(c):
			if isStable {
				return c
			}
		case c.lastProbe.IsZero() && !c.isUnreachable,
			c.distance.isBeingConfirmed() && c.distance.mayBeNearer(&p.current.distance):
			isUndecided = true
		case nearest == nil && c.distance.isNearer(&p.current.distance) && (c.failures == 0 || isStable):
			nearest = c
		}
	}
	if isUndecided {
		return nil
	}
	return nearest
}

// nextProbe probes the candidate that has been due the longest. The current node's topology comes
// first, because it removes dead URLs, whose probes can be slow to fail.
func (p *Plan) nextProbe(now time.Time) Action {
	next, due := p.current, p.nextTopology
	for _, c := range p.candidates {
		pause, isWanted := p.pause(c)
		if !isWanted {
			continue
		}
		moment := c.lastProbe.Add(time.Duration(float64(pause) * c.pauseFactor))
		if moment.Before(c.notBefore) {
			moment = c.notBefore
		}
		if moment.Before(due) && now.Before(p.nextTopology) {
			next, due = c, moment
		}
	}
	if now.Before(due) {
		return Action{Until: due}
	}
	if next == p.current {
		p.nextTopology = now.Add(topologyInterval)
	}
	p.isProbing, next.lastProbe, next.pauseFactor = true, now, 1+p.random.Float64()/2
	return Action{Probe: next.url}
}

// pause returns the time between two probes of a candidate, if it needs any. There are few: none at
// home or while nothing can be clearly nearer, and a quick series only to confirm a move.
func (p *Plan) pause(c *candidate) (time.Duration, bool) {
	here := &p.current.distance
	switch {
	case p.isHome(p.current):
		return 0, false
	case p.isHome(c):
		return probeInterval << c.failedProbes, true
	case c == p.current:
		return probeInterval / 4, here.isBeingConfirmed() && p.hasRival()
	case c.node == 0 && p.home != "": // It can be at home.
		return topologyInterval, true
	case !here.exceeds(0) || c.isLagging || c.isUnreachable && !c.distance.isKnown():
		return 0, false
	case !c.distance.isKnown():
		return topologyInterval, true
	case !c.distance.mayBeNearer(here):
		return remeasureInterval, true
	case c.distance.isBeingConfirmed():
		return probeInterval / 4, true
	default:
		return probeInterval << c.failedProbes, true
	}
}

func (p *Plan) hasRival() bool {
	for _, c := range p.candidates {
		if !c.isLagging && c.distance.mayBeNearer(&p.current.distance) {
			return true
		}
	}
	return false
}
