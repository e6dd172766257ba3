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

// A reporter collects a client's counts, and delivers them.
type reporter struct {
	client   *Client
	recorder *usage.Recorder
	outbox   *usage.Outbox

	collected  signal
	turn       chan struct{} // Full while a goroutine delivers.
	isFailing  atomic.Bool
	seenLosses atomic.Uint64
}

func newReporter(c *Client) *reporter {
	return &reporter{
		client:    c,
		recorder:  usage.NewRecorder(c.clock.now),
		outbox:    usage.NewOutbox(fmt.Sprintf("%016x%016x", randomBits(), randomBits())),
		collected: newSignal(),
		turn:      make(chan struct{}, 1),
	}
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

func (r *reporter) dropped() uint64 { return r.outbox.Dropped() + r.recorder.Dropped() }

func (r *reporter) runCollector() {
	last := time.Now()
	for sleep(r.client.ctx, observationInterval) {
		interval, isDelivering := reportInterval, !r.isFailing.Load()
		if !isDelivering {
			interval = outageReportInterval
		}
		if isDue := time.Since(last) >= interval; isDue || r.recorder.IsUrgent(isDelivering) {
			r.collect()
			if isDue {
				last = time.Now()
				r.resolveLosses()
			}
		}
	}
}

func (r *reporter) collect() {
	before := r.outbox.Dropped()
	r.recorder.Collect(r.outbox)
	r.collected.raise()
	if r.outbox.Dropped() > before {
		message := "some evaluations or events are not counted, because a buffer is full or an event is invalid"
		r.client.tell(Warning, newError(ErrDropped, message, nil))
	}
}

// resolveLosses ends the problem after a whole interval without a loss.
func (r *reporter) resolveLosses() {
	if dropped := r.outbox.Dropped(); r.seenLosses.Swap(dropped) == dropped && !r.isFailing.Load() {
		r.client.resolve(ErrDropped)
	}
}

func (r *reporter) runSender() {
	ctx, random := r.client.ctx, newRandom()
	for failures := 0; ctx.Err() == nil; {
		if r.outbox.First() == nil {
			select {
			case <-r.collected:
			case <-ctx.Done():
			}
		} else if err := r.deliverFirst(ctx); err == nil || err.Code == ErrDropped {
			failures = 0
		} else {
			failures++
			sleep(ctx, connection.Backoff(failures, random)+transport.RetryAfter(err))
		}
	}
}

func (r *reporter) flush(ctx context.Context) error {
	if r.client.ctx.Err() != nil {
		return closedError()
	}
	r.collect()
	random := newRandom()
	added, removed := r.outbox.Progress()
	var rejection error
	for failures := 0; removed < added; _, removed = r.outbox.Progress() {
		switch err := r.deliverFirst(ctx); {
		case r.client.ctx.Err() != nil:
			r.client.nodes.Close() // Close has not waited for this connection.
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
func (r *reporter) deliverFirst(ctx context.Context) (failure *Error) {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return newError(ErrUnavailable, "no node has accepted the report", ctx.Err())
	}
	report := r.outbox.First()
	if report == nil {
		return nil
	}
	for _, url := range r.client.view.Load().urls {
		dropped, err := r.client.nodes.Report(ctx, url, report.Body)
		if err == nil {
			r.outbox.RemoveFirst(dropped)
			r.isFailing.Store(false)
			return nil
		}
		failure = nodeError(url, err)
		if failure.Code == ErrRefused || transport.StatusOf(err) == http.StatusForbidden {
			r.outbox.RemoveFirst(report.Events)
			r.isFailing.Store(false)
			failure = newError(ErrDropped, url+" has rejected a report", err)
			r.client.tell(Warning, failure)
			return failure
		}
		if ctx.Err() != nil {
			return failure
		}
	}
	r.isFailing.Store(true)
	return failure
}
