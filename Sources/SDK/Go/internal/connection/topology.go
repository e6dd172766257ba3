package connection

import (
	"errors"
	"net/url"
	"strings"
	"time"
)

// A Topology is a node's view of the cluster.
type Topology struct {
	AnsweredBy uint64          `json:"answered_by"`
	Nodes      []Node          `json:"nodes"`
	RoundTrips []RoundTrip     `json:"round_trips"`
	RegionMap  []RegionMapping `json:"region_map"`
}

// A Node is a member of the cluster, or a relay.
type Node struct {
	ID      uint64 `json:"id"`
	Region  string `json:"region"`
	Health  string `json:"health"`
	URL     string `json:"web_url"`
	IsRelay bool   `json:"relay"`
}

// A RoundTrip is a measurement between two nodes.
type RoundTrip struct {
	From         uint64 `json:"from"`
	To           uint64 `json:"to"`
	Microseconds int64  `json:"microseconds"`
}

// A RegionMapping names the region that serves one without a node.
type RegionMapping struct {
	Region   string `json:"region"`
	ServedBy string `json:"served_by"`
}

// ParseURL returns the base URL of a node, without a final slash. Its errors do not repeat the
// text, which can have a password.
func ParseURL(text string) (string, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" {
		return "", errors.New("must have the form https://host:port or http://host:port")
	}
	if u.User != nil || u.RawQuery != "" || u.ForceQuery || u.Fragment != "" {
		return "", errors.New("must not have a user, a query or a fragment")
	}
	return strings.TrimRight(u.String(), "/"), nil
}

// IsSecure reports whether a base URL uses TLS.
func IsSecure(url string) bool { return strings.HasPrefix(url, "https:") }

// learn takes in the topology that source has told.
func (p *Plan) learn(source *candidate, topology Topology) {
	if len(topology.Nodes) == 0 || len(topology.Nodes) > URLsMax {
		return
	}
	// A relay lists an older sample of the relays, which can lack itself. Removing it would restart
	// its probation.
	if source.isRelay && source != p.current {
		return
	}
	p.home = p.settings.Region
	for _, mapping := range topology.RegionMap {
		if strings.EqualFold(mapping.Region, p.settings.Region) {
			p.home = mapping.ServedBy
			break
		}
	}
	// Behind a load balancer, the stream's node is not the one that answered.
	if source != p.current || source.node == 0 {
		source.node = topology.AnsweredBy
	}
	nodes := map[uint64]Node{}
	for _, node := range topology.Nodes {
		nodes[node.ID] = node
		p.discover(node, IsSecure(source.url))
	}
	estimates := p.estimates(topology.RoundTrips, nodes)
	kept := p.candidates[:0]
	for _, c := range p.candidates {
		node, isMember := nodes[c.node]
		if isMember {
			c.region, c.isRelay, c.estimate = node.Region, node.IsRelay, estimates[c.node]
			c.isUnreachable, c.isLagging = node.Health == "unreachable", node.Health == "lagging"
		}
		if isMember || c.isConfigured || c.isDialing || c == p.current {
			kept = append(kept, c)
		}
	}
	p.candidates = kept
}

// discover makes a node a candidate. A node that is known under a configured URL keeps it, because
// the advertised one may not work from here.
func (p *Plan) discover(node Node, requiresTLS bool) {
	url, err := ParseURL(node.URL)
	if err != nil {
		return
	}
	if c := p.find(url); c != nil {
		c.node = node.ID
		return
	}
	if !p.settings.Discovers || requiresTLS && !IsSecure(url) {
		return
	}
	for _, c := range p.candidates {
		if c.node == node.ID && (c.isConfigured || c.isDialing || c == p.current) {
			return
		}
		if c.node == node.ID { // The node has moved, and learn removes its old URL.
			c.node = 0
		}
	}
	if len(p.candidates) < URLsMax {
		p.candidates = append(p.candidates, &candidate{url: url, node: node.ID})
	}
}

// estimates returns the shortest round trip from the home region to each node.
func (p *Plan) estimates(roundTrips []RoundTrip, nodes map[uint64]Node) map[uint64]time.Duration {
	estimates := map[uint64]time.Duration{}
	for _, r := range roundTrips {
		duration := time.Duration(r.Microseconds) * time.Microsecond
		isFromHome := p.home != "" && strings.EqualFold(nodes[r.From].Region, p.home)
		if isFromHome && (estimates[r.To] == 0 || duration < estimates[r.To]) {
			estimates[r.To] = duration
		}
	}
	return estimates
}
