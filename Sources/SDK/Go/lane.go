package bandera

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"

	"bandera.example/sdk/internal/connection"
	"bandera.example/sdk/internal/transport"
	"bandera.example/sdk/internal/usage"
)

const flushAttempts = 3

// A lane delivers the reports of one outbox, in order.
type lane struct {
	*reporter
	outbox *usage.Outbox

	collected signal
	turn      chan struct{} // Full while a goroutine delivers.
	isFailing atomic.Bool
	hurried   atomic.Uint64 // The outbox's progress up to which reports ignore the calm after a failover.
}

// hurry exempts the reports so far from the calm.
func (l *lane) hurry() {
	added, _ := l.outbox.Progress()
	l.hurried.Store(added)
	l.collected.raise()
}

func (l *lane) isRoutine() bool {
	_, removed := l.outbox.Progress()
	return removed >= l.hurried.Load()
}

func (l *lane) runSender() {
	ctx, random := l.client.ctx, newRandom()
	for failures := 0; ctx.Err() == nil; {
		if l.outbox.First() == nil {
			select {
			case <-l.collected:
			case <-ctx.Done():
			}
		} else if until := l.client.view.Load().calmUntil; time.Now().Before(until) && l.isRoutine() {
			waitFor[struct{}](ctx, l.collected, until, true)
		} else if err := l.deliverFirst(ctx, failures == 0 && l.isRoutine()); err == nil || err.Code == ErrDropped {
			failures = 0
		} else {
			failures++
			sleep(ctx, connection.Backoff(failures, random)+transport.RetryAfter(err))
		}
	}
}

// drain delivers the reports so far.
func (l *lane) drain(ctx context.Context) error {
	random := newRandom()
	added, removed := l.outbox.Progress()
	for failures := 0; removed < added; _, removed = l.outbox.Progress() {
		switch err := l.deliverFirst(ctx, false); {
		case l.client.ctx.Err() != nil:
			l.client.nodes.Close() // Close has not waited for this connection.
			return closedError()
		case err == nil || err.Code == ErrDropped:
		default:
			if failures++; failures == flushAttempts || !sleep(ctx, connection.Backoff(failures, random)) {
				return err
			}
		}
	}
	return nil
}

// deliverFirst offers the oldest report to each node in turn. It removes the report if one accepts
// it, or rejects it for good: the error is then ErrDropped.
//
// A routine report first tries only one node: if that has crashed, the calm is about to begin.
func (l *lane) deliverFirst(ctx context.Context, triesOneNode bool) (failure *Error) {
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
		return newError(ErrUnavailable, "no node has accepted the report", ctx.Err())
	}
	report := l.outbox.First()
	if report == nil {
		return nil
	}
	if l.outbox == l.recorder.RawOutbox && !l.recorder.KeepsEvents() {
		l.outbox.RemoveFirst(0)
		return nil
	}
	body, commits := report.Body, l.flushes.Load() > 0 || report.IsRepetition || !l.outbox.CanKeep(report, time.Now())
	if commits {
		body = report.BodyForCommit()
	}
	for _, url := range l.client.view.Load().urls {
		receipt, err := l.client.nodes.Report(ctx, url, body)
		if err == nil {
			if !commits {
				l.outbox.Keep(report, time.Now())
			} else if report.IsRepetition {
				receipt.Dropped = 0 // The first receipt had them.
			}
			l.recorder.SetKeepsEvents(receipt.KeepEvents)
			l.outbox.RemoveFirst(receipt.Dropped)
			l.isFailing.Store(false)
			return nil
		}
		failure = nodeError(url, err)
		if failure.Code == ErrRefused || transport.StatusOf(err) == http.StatusForbidden {
			failure = newError(ErrDropped, url+" has rejected a report", err)
			l.rejection.Store(failure)
			l.outbox.RemoveFirst(report.Events)
			l.isFailing.Store(false)
			l.client.tell(Warning, failure)
			return failure
		}
		if ctx.Err() != nil || triesOneNode && transport.RetryAfter(err) == 0 {
			return failure
		}
	}
	l.isFailing.Store(true)
	return failure
}
