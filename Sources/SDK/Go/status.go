package bandera

import (
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/transport"
)

// A State says how current a client's flags are.
type State string

const (
	// StateNotReady means that the client has no flags. Evaluations return their defaults.
	StateNotReady State = "not_ready"
	// StateLive means that the client receives every change, or has until recently.
	StateLive State = "live"
	// StateCached means that the flags are those of the last-known-good file.
	StateCached State = "cached"
	// StateStale means that the client has heard no up-to-date node for [Config.StaleAfter], has
	// its first flags from a node that is cut off, has a token that all nodes reject, or is closed.
	StateStale State = "stale"
)

// A Node is the node that a client streams from.
type Node struct {
	// URL is the node's web address, as it was configured or discovered.
	URL string
	// ID is the node's number in the cluster.
	ID uint64
	// Region is the node's region.
	Region string
}

// Status describes a client at one moment.
type Status struct {
	// State says how current the flags are.
	State State
	// Revision is the cluster's revision that evaluations include.
	Revision uint64
	// Node is empty while the client has no stream.
	Node Node
	// Dropped is the number of evaluations, events and users that were not counted.
	Dropped uint64
}

// A view is everything that callers can observe of a client. It is immutable.
type view struct {
	ruleset *evaluation.Ruleset // Nil if and only if the state is StateNotReady.
	state   State               // As subscribers were told. See stateNow.
	eventID string              // The place of ruleset in the stream.
	edition uint64              // Counts the updates that had flags or segments.

	heardAt    time.Time     // Of the last event from an up-to-date node, or of the client's start.
	staleAfter time.Duration // 0 without a cluster: the flags do not age.
	isInSync   bool          // Whether a stream from an up-to-date node is open, and has caught up.
	isLeaving  bool          // Whether Close has begun: no change arrives, and no rollback waits.

	acknowledger *acknowledger // Of the current stream, or nil.
	calmUntil    time.Time     // Routine requests wait so long after a failover.

	node     Node
	urls     []string  // The best first.
	causes   string    // Why no node has answered.
	refusal  *Error    // Why waiting for a node cannot help, or nil.
	isCutOff bool      // Whether all nodes were tried, and the best one is cut off.
	triedAt  time.Time // Of the oldest failure that refusal and isCutOff rest on, or zero.
	isClosed bool

	superseded chan struct{} // Closed when there is a newer view.
}

// setState has no effect on a view without flags.
func (v *view) setState(state State) {
	if v.ruleset != nil {
		v.state = state
	}
}

// timeToStale returns how long the flags stay live or cached without another event, if they age.
func (v *view) timeToStale() (time.Duration, bool) {
	limit := v.staleAfter
	if limit == 0 || v.state != StateLive && v.state != StateCached {
		return 0, false
	}
	if v.isInSync && limit < transport.SilenceMax {
		limit = transport.SilenceMax
	}
	return limit - transport.Age(v.heardAt), true
}

// stateNow reads the clock, so it is correct in a thawed process before any timer has fired.
func (v *view) stateNow() State {
	if left, ages := v.timeToStale(); ages && (left <= 0 || v.isLeaving) {
		return StateStale
	}
	return v.state
}

// isCurrent reports whether the flags are live, and their stream works.
func (v *view) isCurrent() bool {
	return v.state == StateLive && (v.staleAfter == 0 || v.isInSync && !v.isLeaving && transport.Age(v.heardAt) < transport.SilenceMax)
}

// isHopeless reports whether the nodes' responses since a time rule out live flags for now.
func (v *view) isHopeless(since time.Time) bool {
	if !v.triedAt.IsZero() && v.triedAt.Before(since) {
		return false
	}
	return !v.isClosed && v.stateNow() != StateLive && (v.refusal != nil || v.isCutOff && v.ruleset != nil)
}

func (v *view) revision() uint64 {
	if v.ruleset == nil {
		return 0
	}
	return v.ruleset.Revision
}

// Status returns the client's current status.
func (c *Client) Status() Status {
	v := c.view.Load()
	status := Status{State: v.stateNow(), Revision: v.revision(), Node: v.node}
	if c.reporter != nil {
		status.Dropped = c.reporter.dropped()
	}
	return status
}

// step runs change under the mutex, and then logs the problems that it has opened. A change replaces
// the view before it notifies. So a subscriber never reads an older view than it was told of, and
// whoever subscribes after reading a view gets the problems of that view.
func (c *Client) step(change func()) {
	c.mutex.Lock()
	change()
	opened := c.notifier.unlogged
	c.notifier.unlogged = nil
	c.mutex.Unlock()
	for _, problem := range opened {
		write := c.log.Warn
		if problem.Kind == Failed {
			write = c.log.Error
		}
		write(problem.Err.Error(), "code", string(problem.Err.Code))
	}
}

// update replaces the view by a changed copy, and ends problems in the same step.
func (c *Client) update(change func(*view), ended ...ErrorCode) {
	c.step(func() { c.replaceView(change, ended...) })
}

// replaceView needs the mutex.
func (c *Client) replaceView(change func(*view), ended ...ErrorCode) {
	old := c.view.Load()
	next := *old
	next.superseded = make(chan struct{})
	change(&next)
	c.view.Store(&next)
	if next.isClosed {
		c.notifier.close()
	}
	c.notifier.setState(next.state, next.revision(), ended)
	close(old.superseded)
}

// publish makes evaluations include an update. It sets the state and ends problems in the same step.
func (c *Client) publish(update evaluation.Update, eventID string, setState func(*view), ended ...ErrorCode) {
	c.step(func() {
		hadFlags := c.view.Load().ruleset != nil
		ruleset, changed := c.store.Apply(update)
		c.replaceView(func(v *view) {
			v.ruleset, v.eventID = ruleset, eventID
			setState(v)
			if update.IsSnapshot || update.Size() > 0 {
				v.edition++
			}
		}, ended...)
		if hadFlags && len(changed) > 0 {
			c.notifier.send(Notification{Kind: Changed, Flags: changed})
		}
		c.checkSupport()
	})
}

// checkSupport warns of the flags that this SDK cannot evaluate. It is a part of a step.
func (c *Client) checkSupport() {
	lacksPrograms, news := c.store.MissingPrograms()
	if news != nil || !lacksPrograms {
		c.notifier.resolve(ErrPattern)
	}
	if news != nil {
		c.notifier.open(Warning, newError(ErrPattern, news.Error(), nil))
	}

	if c.store.HasLaterLevel() {
		const message = "some flags need a later version of this SDK, and return their defaults"
		c.notifier.open(Warning, newError(ErrOutdated, message, nil))
	} else {
		c.notifier.resolve(ErrOutdated)
	}
}
