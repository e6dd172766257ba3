package bandera

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// WaitUntilReady waits until the client is live on a stream that was heard within five seconds, for
// as long as ctx allows. A client without such a stream connects now. The wait ends earlier once all
// nodes were tried, if those that respond are cut off or reject the client.
//
// A client that has flags by then returns its state without an error. Otherwise the error names the
// cause, and the client keeps trying.
func (c *Client) WaitUntilReady(ctx context.Context) (State, error) {
	if c.view.Load().isCurrent() {
		return StateLive, nil
	}
	began := time.Now()
	c.hurry(ctx)
	v, err := c.wait(ctx, "the client has no flags", func(v *view) bool { return v.isCurrent() || v.isHopeless(began) })
	switch {
	case v.ruleset != nil && (err == nil || errors.Is(err, context.DeadlineExceeded)):
		return v.stateNow(), nil
	case err == nil, v.refusal != nil && errors.Is(err, context.DeadlineExceeded):
		return v.stateNow(), v.refusal
	default:
		return v.stateNow(), err
	}
}

// WaitForRevision waits until evaluations include a revision, such as the one that a write has
// returned. It asks the node for that revision, so the write need not have changed any flag.
func (c *Client) WaitForRevision(ctx context.Context, revision uint64) error {
	isIncluded := func(v *view) bool { return v.ruleset != nil && v.ruleset.Revision >= revision }
	if isIncluded(c.view.Load()) {
		return nil
	}
	c.wish(revision, 1)
	defer c.wish(revision, -1)
	c.hurry(ctx)
	_, err := c.wait(ctx, fmt.Sprintf("the client lacks revision %d", revision), isIncluded)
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

// hurry makes a client without a working stream connect now.
func (c *Client) hurry(ctx context.Context) {
	if c.watcher != nil {
		c.watcher.post(ctx, c.watcher.hurry)
	}
}

// wish changes the number of goroutines that wait for a revision.
func (c *Client) wish(revision uint64, change int) {
	c.wishes.add(revision, change)
	if a := c.view.Load().acknowledger; a != nil {
		a.changed.raise()
	}
}

// wishes counts the goroutines that wait for each revision.
type wishes struct {
	mutex  sync.Mutex
	counts map[uint64]int
}

func (w *wishes) add(revision uint64, change int) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if w.counts == nil {
		w.counts = map[uint64]int{}
	}
	if w.counts[revision] += change; w.counts[revision] == 0 {
		delete(w.counts, revision)
	}
}

// after returns the lowest wish above a revision, or 0. A higher one can be far in the future.
func (w *wishes) after(revision uint64) (lowest uint64) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	for wanted := range w.counts {
		if wanted > revision && (lowest == 0 || wanted < lowest) {
			lowest = wanted
		}
	}
	return lowest
}
