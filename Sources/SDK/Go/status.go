package bandera

import (
	"context"
	"errors"
	"fmt"

	"bandera.example/sdk/internal/evaluation"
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
	// StateStale means that the client has had no up-to-date node for [Config.StaleAfter], has
	// its first flags from a node that is cut off, or is closed.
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
	state   State
	eventID string // The place of ruleset in the stream.
	edition uint64 // Counts the updates that had flags or segments.

	node     Node
	urls     []string // The best first.
	causes   string   // Why no node has answered.
	refusal  *Error   // Why waiting for a node cannot help, or nil.
	isClosed bool

	superseded chan struct{} // Closed when there is a newer view.
}

// setState has no effect on a view without flags.
func (v *view) setState(state State) {
	if v.ruleset != nil {
		v.state = state
	}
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
	status := Status{State: v.state, Revision: v.revision(), Node: v.node}
	if c.reporter != nil {
		status.Dropped = c.reporter.dropped()
	}
	return status
}

// WaitUntilReady waits until the client is live, for as long as ctx allows. It stops earlier if
// every node was tried and the cluster rejects the client.
//
// A client that is not live by then, but has older flags, returns [StateCached] or [StateStale]
// without an error. Otherwise the error names the cause, and the client keeps trying.
func (c *Client) WaitUntilReady(ctx context.Context) (State, error) {
	v, err := c.wait(ctx, "the client has no flags", func(v *view) bool {
		return v.state == StateLive || v.refusal != nil && !v.isClosed
	})
	switch {
	case v.ruleset != nil && (err == nil || errors.Is(err, context.DeadlineExceeded)):
		return v.state, nil
	case err == nil:
		return v.state, v.refusal
	default:
		return v.state, err
	}
}

// WaitForRevision waits until evaluations include a revision, such as the one that a write has
// returned.
func (c *Client) WaitForRevision(ctx context.Context, revision uint64) error {
	_, err := c.wait(ctx, fmt.Sprintf("the client lacks revision %d", revision), func(v *view) bool {
		return v.ruleset != nil && v.ruleset.Revision >= revision
	})
	return err
}

// wait returns the first view that is wanted, or else the last one and an error.
func (c *Client) wait(ctx context.Context, failure string, isWanted func(*view) bool) (*view, error) {
	for {
		v := c.view.Load()
		switch {
		case isWanted(v):
			return v, nil
		case v.isClosed:
			return v, closedError()
		case ctx.Err() != nil && v.causes != "":
			return v, newError(ErrUnavailable, failure+" ("+v.causes+")", ctx.Err())
		case ctx.Err() != nil:
			return v, newError(ErrUnavailable, failure, ctx.Err())
		}
		select {
		case <-v.superseded:
		case <-ctx.Done():
		}
	}
}

// update replaces the view by a changed copy.
func (c *Client) update(change func(*view)) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.replaceView(change)
}

// replaceView needs the mutex.
func (c *Client) replaceView(change func(*view)) {
	old := c.view.Load()
	next := *old
	next.superseded = make(chan struct{})
	change(&next)
	c.view.Store(&next)
	close(old.superseded)
	c.notifier.setState(next.state, next.revision())
}

// publish makes evaluations include an update.
func (c *Client) publish(update evaluation.Update, eventID string, state State) {
	c.mutex.Lock()
	hadFlags := c.view.Load().ruleset != nil
	ruleset, changed := c.store.Apply(update)
	c.replaceView(func(v *view) {
		v.ruleset, v.eventID, v.state = ruleset, eventID, state
		if update.IsSnapshot || update.Size() > 0 {
			v.edition++
		}
	})
	if hadFlags && len(changed) > 0 {
		c.notifier.send(Notification{Kind: Changed, Flags: changed})
	}
	isOutdated := c.store.HasLaterLevel()
	lacksPrograms, news := c.store.MissingPrograms()
	c.mutex.Unlock()

	if news != nil || !lacksPrograms {
		c.resolve(ErrPattern)
	}
	if news != nil {
		c.tell(Warning, newError(ErrPattern, news.Error(), nil))
	}

	if isOutdated {
		const message = "some flags need a later version of this SDK, and return their defaults"
		c.tell(Warning, newError(ErrOutdated, message, nil))
	} else {
		c.resolve(ErrOutdated)
	}
}
