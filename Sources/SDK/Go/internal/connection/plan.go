// Package connection decides which node a client streams from. It performs no I/O and reads no
// clock.
package connection

import (
	"math/rand"
	"sort"
	"strings"
	"time"
)

const (
	// URLsMax is the number of URLs that a plan keeps.
	URLsMax = 256

	dialsMax  = 4
	raceDelay = 250 * time.Millisecond
	// A standby's node is busy with all clients of the failed one, and their handshakes would slow it further.
	standbyRaceDelay = 3 * time.Second
	// After a failover with a standby, requests that need another handshake wait.
	calmMin, calmMax = 5 * time.Second, 20 * time.Second
	// hurriedBackoff limits the dials of an application that waits in each of its requests.
	hurriedBackoff = 250 * time.Millisecond
)

// Settings configure a plan.
type Settings struct {
	URLs []string
	// Remembered has URLs that an earlier client has discovered. The next topology replaces them.
	Remembered []string
	Region     string
	// Discovers is whether the plan adds the nodes of the topology to URLs.
	Discovers bool
	// HomeStableFor is how long a node must be healthy before the client returns to it.
	HomeStableFor time.Duration
}

// An Action is the next thing to do. It has at most one member; with none, wait for an input.
type Action struct {
	// Dial is a URL to open a stream at. Answer with Connected, Failed or Abandoned.
	Dial string
	// Probe is a URL to ask for the topology. Answer with Probed or ProbeFailed.
	Probe string
	// Until is the time to ask again, unless an input comes first.
	Until time.Time
}

// A Plan chooses among nodes. The home region comes first, then the shortest round trip, then the
// configured order; nodes that lag come last.
//
// Without a stream, dials race: a slow one is joined by the next, and the first answer wins. Away
// from home, the plan probes nodes, and moves home or to one that is clearly nearer. A stream is
// replaced only after its successor has answered.
type Plan struct {
	// Standby is the URL with an idle connection, which is dialed first, or "".
	Standby string

	settings   Settings
	random     *rand.Rand
	home       string
	candidates []*candidate

	current      *candidate // Carries the stream, or is nil.
	since        time.Time
	isLeaving    bool       // Whether the current node is cut off.
	destination  *candidate // Is being dialed as a better node, or is nil.
	isProbing    bool
	nextRace     time.Time
	nextTopology time.Time
	calmUntil    time.Time
}

// NewPlan returns a plan without a stream.
func NewPlan(settings Settings, random *rand.Rand) *Plan {
	p := &Plan{settings: settings, random: random, home: settings.Region}
	for _, url := range settings.URLs {
		if p.find(url) == nil {
			p.candidates = append(p.candidates, &candidate{url: url, isConfigured: true})
		}
	}
	for _, url := range settings.Remembered {
		if p.find(url) == nil && len(p.candidates) < URLsMax {
			p.candidates = append(p.candidates, &candidate{url: url})
		}
	}
	return p
}

// Connected notes that a dial was answered, and reports whether its stream replaces the current
// one. The node is 0 if it has not introduced itself.
func (p *Plan) Connected(url string, node uint64, region string, now time.Time) bool {
	c := p.find(url)
	if node != 0 {
		c.node, c.region = node, region
	}
	isBetter := p.isHome(c) || c == p.destination
	p.Abandoned(url)
	if p.current != nil && !p.isLeaving && (p.isHome(p.current) || !isBetter) {
		return false
	}
	if p.current != nil && p.isLeaving {
		p.beginCalm(now)
	}
	p.current, p.since, p.isLeaving, p.nextTopology = c, now, false, now
	return true
}

// Abandoned notes that a dial has ended through no fault of its node.
func (p *Plan) Abandoned(url string) {
	c := p.find(url)
	c.isDialing = false
	if c == p.destination {
		p.destination = nil
	}
}

// Failed notes that a dial has failed, or that the current stream has ended. The node is left alone
// for its backoff, and at least for retryAfter.
func (p *Plan) Failed(url string, retryAfter time.Duration, now time.Time) {
	c := p.find(url)
	if c == p.current {
		if now.Sub(p.since) >= backoffMax {
			c.failures = 0
		}
		p.current = nil
		p.beginCalm(now)
	}
	p.Abandoned(url)
	c.failures++
	c.healthySince, c.distance.streak = time.Time{}, 0
	wait := Backoff(c.failures, p.random)
	if retryAfter > wait {
		wait = retryAfter + Between(0, retryAfter/2, p.random)
	}
	c.notBefore, c.soonest, p.nextRace = now.Add(wait), now.Add(retryAfter+hurriedBackoff), now
	if url == p.Standby {
		p.Standby = ""
	}
}

// Hurry shortens the current backoffs, because the application waits. A Retry-After still applies.
func (p *Plan) Hurry() {
	for _, c := range p.candidates {
		if c.soonest.Before(c.notBefore) {
			c.notBefore = c.soonest
		}
	}
}

// CalmUntil returns the time before which probes, moves and other routine requests wait.
func (p *Plan) CalmUntil() time.Time { return p.calmUntil }

func (p *Plan) beginCalm(now time.Time) {
	if p.Standby != "" {
		p.calmUntil = now.Add(Between(calmMin, calmMax, p.random))
	}
}

// NextChoice returns the best healthy URL beside the current one, or "". The avoided URL comes last.
func (p *Plan) NextChoice(avoided string) (url string) {
	for _, c := range p.ranked() {
		if c != p.current && !c.isLagging && !c.isUnreachable && (url == "" || url == avoided) {
			url = c.url
		}
	}
	return url
}

// SetCutOff notes whether the current node is cut off. While it is, the plan looks for another.
func (p *Plan) SetCutOff(isCutOff bool) { p.isLeaving = isCutOff }

// Next returns the next action. Call it after each input, until it neither dials nor probes.
func (p *Plan) Next(now time.Time) Action {
	if p.current != nil && p.isLeaving && !p.isProbing && !now.Before(p.nextTopology) {
		// The node that is cut off can be the only one that the client knows.
		p.isProbing, p.nextTopology = true, now.Add(topologyInterval)
		return Action{Probe: p.current.url}
	}
	if p.current == nil || p.isLeaving {
		return p.nextDial(now)
	}
	if p.isProbing || p.destination != nil {
		return Action{}
	}
	if now.Before(p.calmUntil) {
		return Action{Until: p.calmUntil}
	}
	if p.destination = p.betterCandidate(now); p.destination != nil {
		p.destination.isDialing = true
		return Action{Dial: p.destination.url}
	}
	return p.nextProbe(now)
}

// URLs returns all URLs: the current one first, and then the best.
func (p *Plan) URLs() []string {
	var urls []string
	if p.current != nil {
		urls = append(urls, p.current.url)
	}
	for _, c := range p.ranked() {
		if c != p.current {
			urls = append(urls, c.url)
		}
	}
	return urls
}

func (p *Plan) nextDial(now time.Time) Action {
	var dials int
	var best *candidate
	var earliest time.Time
	for _, c := range p.ranked() {
		switch {
		case c.isDialing:
			dials++
		case c == p.current:
		case now.Before(c.notBefore):
			if earliest.IsZero() || c.notBefore.Before(earliest) {
				earliest = c.notBefore
			}
		case best == nil || c.url == p.Standby:
			best = c
		}
	}
	switch {
	case dials >= dialsMax:
		return Action{}
	case best == nil:
		return Action{Until: earliest}
	case dials > 0 && now.Before(p.nextRace):
		return Action{Until: p.nextRace}
	}
	best.isDialing, p.nextRace = true, now.Add(raceDelay)
	if best.url == p.Standby {
		p.nextRace = now.Add(standbyRaceDelay)
	}
	return Action{Dial: best.url}
}

// ranked returns the candidates, the best first.
func (p *Plan) ranked() []*candidate {
	ranked := append([]*candidate(nil), p.candidates...)
	sort.SliceStable(ranked, func(i, j int) bool {
		switch a, b := ranked[i], ranked[j]; {
		case a.isLagging != b.isLagging:
			return b.isLagging
		case p.isHome(a) != p.isHome(b):
			return p.isHome(a)
		case a.isUnreachable != b.isUnreachable:
			return b.isUnreachable
		default:
			return a.roundTrip() < b.roundTrip()
		}
	})
	return ranked
}

func (p *Plan) isHome(c *candidate) bool {
	return p.home != "" && strings.EqualFold(c.region, p.home)
}

func (p *Plan) find(url string) *candidate {
	for _, c := range p.candidates {
		if c.url == url {
			return c
		}
	}
	return nil
}
