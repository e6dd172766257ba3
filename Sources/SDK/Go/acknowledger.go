package bandera

import (
	"context"
	"sync"
	"time"

	"bandera.example/sdk/internal/stream"
	"bandera.example/sdk/internal/transport"
)

// An acknowledger sends the acknowledgements of one stream. It is safe for concurrent use.
type acknowledger struct {
	client *Client
	events *transport.Stream
	id     string

	changed signal // Raised for each commit and each wish.
	stop    context.CancelFunc

	mutex    sync.Mutex
	schedule *stream.Acknowledgements
}

// startAcknowledger acknowledges the stream with an ID until ctx ends.
func (c *Client) startAcknowledger(ctx context.Context, events *transport.Stream, id string) *acknowledger {
	a := &acknowledger{client: c, events: events, id: id, changed: newSignal(), schedule: stream.NewAcknowledgements(newRandom())}
	ctx, a.stop = context.WithCancel(ctx)
	c.spawn(func() { a.run(ctx) })
	return a
}

// add notes that evaluations include a commit.
func (a *acknowledger) add(commit *stream.Commit) {
	a.mutex.Lock()
	a.schedule.Add(commit, time.Now(), a.client.view.Load().calmUntil)
	a.mutex.Unlock()
	a.changed.raise()
}

func (a *acknowledger) run(ctx context.Context) {
	for isRepetition := false; ctx.Err() == nil; {
		wanted := a.client.wishes.after(a.client.view.Load().revision())
		a.mutex.Lock()
		now := time.Now()
		if due, isScheduled := a.schedule.Due(wanted); !isScheduled || now.Before(due) {
			a.mutex.Unlock()
			waitFor[struct{}](ctx, a.changed, due, isScheduled)
			continue
		}
		acknowledgement := a.schedule.Take(wanted, now)
		a.mutex.Unlock()

		err := a.events.Acknowledge(ctx, a.id, acknowledgement, isRepetition)
		a.mutex.Lock()
		if isRepetition = err != nil && transport.IsTemporary(err); isRepetition {
			a.schedule.Failed(time.Now())
		} else {
			a.schedule.Answered()
		}
		a.mutex.Unlock()
	}
}

// leave sends the last acknowledgement. If it fails, the cluster lists the subscriber as disconnected.
func (a *acknowledger) leave(ctx context.Context) {
	a.stop()
	_ = a.events.Acknowledge(ctx, a.id, stream.Acknowledgement{Revision: a.client.view.Load().revision(), IsLeaving: true}, false)
}
