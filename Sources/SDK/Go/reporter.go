package bandera

import (
	"context"
	cryptorand "crypto/rand"
	"encoding/binary"
	"fmt"
	"math/rand"
	"net/http"
	"sync/atomic"
	"time"

	"bandera.example/sdk/internal/connection"
	"bandera.example/sdk/internal/transport"
	"bandera.example/sdk/internal/usage"
)

const (
	observationInterval = 500 * time.Millisecond
	reportInterval      = 5 * time.Second
	// While no node takes reports, fewer and fuller ones make the outbox last longer.
	outageReportInterval = time.Minute
	flushAttempts        = 3
)

// A reporter collects a client's counts and raw events, and delivers them.
type reporter struct {
	client   *Client
	recorder *usage.Recorder
	// Raw events have their own lane, so that observations never wait for them.
	counts, raw *lane

	seenLosses atomic.Uint64
}

// A lane delivers the reports of one outbox, in order.
type lane struct {
	client   *Client
	recorder *usage.Recorder
	outbox   *usage.Outbox

	collected signal
	turn      chan struct{} // Full while a goroutine delivers.
	isFailing atomic.Bool
}

func newReporter(c *Client) *reporter {
	newOutbox := func() *usage.Outbox { return usage.NewOutbox(fmt.Sprintf("%016x%016x", randomBits(), randomBits())) }
	recorder := usage.NewRecorder(c.clock.now, newOutbox())
	newLane := func(outbox *usage.Outbox) *lane {
		return &lane{client: c, recorder: recorder, outbox: outbox, collected: newSignal(), turn: make(chan struct{}, 1)}
	}
	return &reporter{client: c, recorder: recorder, counts: newLane(newOutbox()), raw: newLane(recorder.RawOutbox)}
}

// randomBits differs between processes, unlike package math/rand before Go 1.20.
func randomBits() uint64 {
	var bits uint64
	if binary.Read(cryptorand.Reader, binary.LittleEndian, &bits) != nil {
		return uint64(time.Now().UnixNano())
	}
	return bits
}

func newRandom() *rand.Rand { return rand.New(rand.NewSource(int64(randomBits()))) }

func (r *reporter) dropped() uint64 { return r.counts.outbox.Dropped() + r.recorder.Dropped() }

func (r *reporter) runCollector() {
	last, lastRaw := time.Now(), time.Now()
	for sleep(r.client.ctx, observationInterval) {
		interval, isDelivering := reportInterval, !r.counts.isFailing.Load()
		if !isDelivering {
			interval = outageReportInterval
		}
		// Raw events wait for the response to the first report.
		added, _ := r.counts.outbox.Progress()
		isFilling := r.recorder.IsRawFilling()
		if isDue := time.Since(last) >= interval; isDue || r.recorder.IsUrgent(isDelivering) || isFilling && added == 0 {
			r.collect()
			if isDue {
				last = time.Now()
				r.resolveLosses()
			}
		}
		if (isFilling || time.Since(lastRaw) >= reportInterval) && r.recorder.KeepsEvents() && r.raw.outbox.First() == nil {
			r.collectRaw()
			lastRaw = time.Now()
		}
	}
}

func (r *reporter) collect() {
	before := r.counts.outbox.Dropped()
	r.recorder.Collect(r.counts.outbox)
	r.counts.collected.raise()
	if r.counts.outbox.Dropped() > before {
		message := "some evaluations or events are not counted, because a buffer is full or an event is invalid"
		r.client.tell(Warning, newError(ErrDropped, message, nil))
	}
}

func (r *reporter) collectRaw() {
	r.recorder.CollectRaw()
	r.raw.collected.raise()
}

// resolveLosses ends the problem after a whole interval without a loss.
func (r *reporter) resolveLosses() {
	if dropped := r.counts.outbox.Dropped(); r.seenLosses.Swap(dropped) == dropped && !r.counts.isFailing.Load() {
		r.client.resolve(ErrDropped)
	}
}

func (r *reporter) flush(ctx context.Context) error {
	if r.client.ctx.Err() != nil {
		return closedError()
	}
	r.collect()
	err := r.counts.flush(ctx)
	if err == nil || err.Code == ErrDropped {
		// The response to the counts says whether to send the raw events.
		r.collectRaw()
		if rawErr := r.raw.flush(ctx); rawErr != nil {
			err = rawErr
		}
	}
	if err != nil {
		return err
	}
	return nil
}

func (l *lane) runSender() {
	ctx, random := l.client.ctx, newRandom()
	for failures := 0; ctx.Err() == nil; {
		if l.outbox.First() == nil {
			select {
			case <-l.collected:
			case <-ctx.Done():
			}
		} else if err := l.deliverFirst(ctx); err == nil || err.Code == ErrDropped {
			failures = 0
		} else {
			failures++
			sleep(ctx, connection.Backoff(failures, random)+transport.RetryAfter(err))
		}
	}
}

// flush delivers the reports so far.
func (l *lane) flush(ctx context.Context) *Error {
	random := newRandom()
	added, removed := l.outbox.Progress()
	var rejection *Error
	for failures := 0; removed < added; _, removed = l.outbox.Progress() {
		switch err := l.deliverFirst(ctx); {
		case l.client.ctx.Err() != nil:
			l.client.nodes.Close() // Close has not waited for this connection.
			return closedError()
		case err == nil:
		case err.Code == ErrDropped:
			rejection = err
		default:
			if failures++; failures == flushAttempts || !sleep(ctx, connection.Backoff(failures, random)) {
				return err
			}
		}
	}
	return rejection
}

// deliverFirst offers the oldest report to each node in turn. It removes the report if one accepts
// it, or rejects it for good: the error is then ErrDropped.
func (l *lane) deliverFirst(ctx context.Context) (failure *Error) {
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
	for _, url := range l.client.view.Load().urls {
		receipt, err := l.client.nodes.Report(ctx, url, report.Body)
		if err == nil {
			l.recorder.SetKeepsEvents(receipt.KeepEvents)
			l.outbox.RemoveFirst(receipt.Dropped)
			l.isFailing.Store(false)
			return nil
		}
		failure = nodeError(url, err)
		if failure.Code == ErrRefused || transport.StatusOf(err) == http.StatusForbidden {
			l.outbox.RemoveFirst(report.Events)
			l.isFailing.Store(false)
			failure = newError(ErrDropped, url+" has rejected a report", err)
			l.client.tell(Warning, failure)
			return failure
		}
		if ctx.Err() != nil {
			return failure
		}
	}
	l.isFailing.Store(true)
	return failure
}
