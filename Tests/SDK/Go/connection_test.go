package tests

import (
	"fmt"
	"math/rand"
	"testing"
	"time"

	"bandera.example/sdk/internal/connection"
)

const millisecond = time.Millisecond

type simulatedNode struct {
	connection.Node
	roundTrip time.Duration
	isDown    bool
}

// A simulation runs a plan in virtual time.
type simulation struct {
	plan      *connection.Plan
	nodes     map[string]*simulatedNode
	regionMap []connection.RegionMapping
	now       time.Time
	answers   map[*func()]time.Time
	current   string
	moves     int
	probes    int

	failedProbes int
}

// simulate has the nodes https://MX, https://CO and https://AR. The first is configured.
func simulate(seed int64, settings connection.Settings, roundTrips ...time.Duration) *simulation {
	s := &simulation{nodes: map[string]*simulatedNode{}, now: time.Unix(1e9, 0), answers: map[*func()]time.Time{}}
	for i, region := range []string{"MX", "CO", "AR"} {
		node := connection.Node{ID: uint64(i + 1), Region: region, URL: "https://" + region}
		s.nodes[node.URL] = &simulatedNode{Node: node, roundTrip: roundTrips[i]}
	}
	settings.URLs, settings.HomeStableFor = append([]string{"https://MX"}, settings.URLs...), 5*time.Second
	s.plan = connection.NewPlan(settings, rand.New(rand.NewSource(seed)))
	return s
}

func (s *simulation) run(duration time.Duration) {
	for end := s.now.Add(duration); s.now.Before(end); {
		action := s.plan.Next(s.now)
		if url := action.Dial + action.Probe; url != "" {
			s.request(url, action.Dial != "")
			continue
		}
		until := end
		if !action.Until.IsZero() && action.Until.Before(end) {
			until = action.Until
		}
		var first *func()
		for answer, moment := range s.answers {
			if moment.Before(until) {
				first, until = answer, moment
			}
		}
		if s.now = until; first != nil {
			delete(s.answers, first)
			(*first)()
		}
	}
}

func (s *simulation) request(url string, isDial bool) {
	node := s.nodes[url]
	answer := func() {
		switch {
		case isDial && node.isDown:
			s.plan.Failed(url, 0, s.now)
		case isDial && s.plan.Connected(url, node.ID, node.Region, s.now):
			s.current = url
			s.moves++
		case !isDial && node.isDown:
			s.failedProbes++
			s.plan.ProbeFailed(url)
		case !isDial:
			s.probes++
			s.plan.Probed(url, s.topology(node), node.roundTrip, s.now)
		}
	}
	s.answers[&answer] = s.now.Add(node.roundTrip + time.Duration(node.ID)) // No two at one moment.
}

func (s *simulation) topology(source *simulatedNode) connection.Topology {
	topology := connection.Topology{AnsweredBy: source.ID, RegionMap: s.regionMap}
	for _, url := range []string{"https://MX", "https://CO", "https://AR"} {
		topology.Nodes = append(topology.Nodes, s.nodes[url].Node)
	}
	return topology
}

func (s *simulation) setDown(url string, isDown bool) {
	if s.nodes[url].isDown = isDown; isDown && s.current == url {
		s.current = ""
		s.plan.Failed(url, 0, s.now)
	}
}

func TestAClientGoesHomeWhenItIsStable(t *testing.T) {
	s := simulate(1, connection.Settings{Region: "pe", Discovers: true}, millisecond, millisecond, millisecond)
	s.regionMap = []connection.RegionMapping{{Region: "PE", ServedBy: "CO"}}
	s.run(4 * time.Second)
	equal(t, s.current, "https://MX")
	s.run(4 * time.Second)
	equal(t, s.current, "https://CO")

	s.setDown("https://CO", true)
	s.run(10 * millisecond)
	equal(t, s.current != "", true)
}

func TestAClientMovesOnceToTheClearlyNearestNode(t *testing.T) {
	for want, roundTrips := range map[string][]time.Duration{
		"https://AR 2": {100 * millisecond, 50 * millisecond, 20 * millisecond},
		"https://MX 1": {100 * millisecond, 95 * millisecond, 89 * millisecond},
	} {
		s := simulate(1, connection.Settings{Discovers: true}, roundTrips...)
		s.run(time.Minute)
		equal(t, fmt.Sprint(s.current, " ", s.moves), want)
		s.probes = 0
		s.run(time.Hour)
		equal(t, s.probes <= 120+2*12, true)
	}
}

func TestASlowDialIsRaced(t *testing.T) {
	s := simulate(1, connection.Settings{URLs: []string{"https://CO"}}, 3*time.Second, millisecond, millisecond)
	s.run(240 * millisecond)
	equal(t, s.current, "")
	s.run(time.Minute)
	equal(t, fmt.Sprint(s.current, " ", s.moves), "https://CO 1")
}

func TestDiscoveryIsLimited(t *testing.T) {
	s := simulate(1, connection.Settings{Region: "AR", URLs: []string{"https://proxy"}}, millisecond, millisecond, millisecond)
	s.nodes["https://proxy"] = s.nodes["https://AR"]
	s.run(time.Minute)
	equal(t, s.plan.URLs(), []string{"https://proxy", "https://MX"})

	s = simulate(1, connection.Settings{Discovers: true}, millisecond, millisecond, millisecond)
	s.nodes["https://CO"].URL = "http://CO"
	s.run(time.Second)
	equal(t, s.plan.URLs(), []string{"https://MX", "https://AR"})
	s.nodes["https://AR"].URL = "https://moved"
	s.run(time.Minute)
	equal(t, s.plan.URLs(), []string{"https://MX", "https://moved"})
}

func TestRememberedURLsDoNotDelayTheFirstTopology(t *testing.T) {
	settings := connection.Settings{Region: "CO", Discovers: true, Remembered: []string{"https://gone"}}
	s := simulate(1, settings, millisecond, millisecond, millisecond)
	s.nodes["https://gone"] = &simulatedNode{roundTrip: 5 * time.Second, isDown: true}
	s.run(time.Second)
	equal(t, fmt.Sprint(s.plan.URLs()), "[https://MX https://CO https://AR]")
}

func TestBackoffDoublesUpToItsLimit(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	for failures, full := range map[int]time.Duration{1: 50 * millisecond, 3: 200 * millisecond, 8: 5 * time.Second, 1e6: 5 * time.Second} {
		wait := connection.Backoff(failures, random)
		equal(t, full/2 <= wait && wait <= full, true)
	}
}

func TestAnyOutagesEndAtHome(t *testing.T) {
	urls := []string{"https://MX", "https://CO", "https://AR"}
	for seed := int64(0); seed < 50; seed++ {
		random := rand.New(rand.NewSource(seed))
		distance := func() time.Duration { return time.Duration(1+random.Intn(400)) * millisecond }
		s := simulate(seed, connection.Settings{Region: "AR", Discovers: true}, distance(), distance(), distance())
		s.run(time.Second)
		for i := 0; i < 20; i++ {
			s.setDown(urls[random.Intn(3)], random.Intn(2) == 0)
			duration := time.Duration(random.Intn(10_000)) * millisecond
			s.run(duration)
			isAnyUp := !s.nodes[urls[0]].isDown || !s.nodes[urls[1]].isDown || !s.nodes[urls[2]].isDown
			if isAnyUp && duration > 7*time.Second && s.current == "" {
				t.Fatalf("seed %d: no stream after %v", seed, duration)
			}
		}
		s.setDown("https://AR", false)
		if s.run(20 * time.Second); s.current != "https://AR" {
			t.Fatalf("seed %d: the client is at %q", seed, s.current)
		}
	}
}

func TestTheStandbyIsDialedFirstAndProbesWait(t *testing.T) {
	s := simulate(1, connection.Settings{Discovers: true}, millisecond, millisecond, millisecond)
	s.run(time.Second)
	equal(t, s.plan.NextChoice(""), "https://CO")
	s.plan.Standby, s.probes = s.plan.NextChoice("https://CO"), 0
	s.setDown("https://MX", true)
	calm := s.plan.CalmUntil().Sub(s.now)
	equal(t, calm >= 5*time.Second && calm <= 20*time.Second, true)
	s.run(calm)
	equal(t, fmt.Sprint(s.current, " ", s.probes), "https://AR 0")
	s.run(time.Second)
	equal(t, s.probes, 1)
}

func TestAStandbyHasALeadUntilItFails(t *testing.T) {
	s := simulate(1, connection.Settings{URLs: []string{"https://CO"}}, millisecond, millisecond, millisecond)
	s.plan.Standby = "https://CO"
	equal(t, s.plan.Next(s.now).Dial, "https://CO")
	equal(t, s.plan.Next(s.now).Until, s.now.Add(3*time.Second))
	s.plan.Failed("https://CO", 0, s.now)
	equal(t, s.plan.Next(s.now).Dial, "https://MX")
}

func TestProbesOfADeadHomeBackOff(t *testing.T) {
	s := simulate(1, connection.Settings{Region: "MX", Discovers: true}, millisecond, millisecond, millisecond)
	s.run(time.Second)
	s.setDown("https://MX", true)
	s.run(time.Minute)
	equal(t, s.failedProbes >= 10 && s.failedProbes <= 16, true)
	s.setDown("https://MX", false)
	s.run(13 * time.Second)
	equal(t, s.current, "https://MX")
}

func TestHurryShortensABackoffButNoRetryAfter(t *testing.T) {
	s := simulate(1, connection.Settings{}, millisecond, millisecond, millisecond)
	for _, retryAfter := range []time.Duration{0, time.Minute} {
		for i := 0; i < 10; i++ {
			s.plan.Failed("https://MX", retryAfter, s.now)
		}
		s.plan.Hurry()
		equal(t, s.plan.Next(s.now).Until, s.now.Add(retryAfter+250*millisecond))
	}
}
