package bandera

import (
	"context"
	cryptorand "crypto/rand"
	"encoding/binary"
	"fmt"
	"math/rand"
	"sync/atomic"
	"time"

	"bandera.example/sdk/internal/usage"
)

const (
	observationInterval = 500 * time.Millisecond
	reportInterval      = 5 * time.Second
	// While no node takes reports, fewer and fuller ones make the outbox last longer.
	outageReportInterval = time.Minute
)

// A reporter collects a client's counts and raw events, and delivers them.
type reporter struct {
	client   *Client
	recorder *usage.Recorder
	// Raw events have their own lane, so that observations never wait for them.
	counts, raw *lane

	seenLosses atomic.Uint64
	flushes    atomic.Int32          // While Client.Flush runs, each report waits for its commit.
	rejection  atomic.Pointer[Error] // Of the last report that a node has rejected for good.
}

func newReporter(c *Client, application string) *reporter {
	newOutbox := func() *usage.Outbox {
		return usage.NewOutbox(fmt.Sprintf("%016x%016x", randomBits(), randomBits()), application)
	}
	r := &reporter{client: c, recorder: usage.NewRecorder(c.clock.now, newOutbox())}
	newLane := func(outbox *usage.Outbox) *lane {
		return &lane{reporter: r, outbox: outbox, collected: newSignal(), turn: make(chan struct{}, 1)}
	}
	r.counts, r.raw = newLane(newOutbox()), newLane(r.recorder.RawOutbox)
	return r
}

// randomBits differs between processes, unlike package math/rand before Go 1.20.
func randomBits() uint64 {
	var bits uint64
	if binary.Read(cryptorand.Reader, binary.LittleEndian, &bits) != nil {
		return uint64(time.Now().UnixNano())
	}
	return bits
}

// systemSource has no state. Seeding a source of math/rand takes as long as a small request.
type systemSource struct{}

func (systemSource) Int63() int64 { return int64(randomBits() >> 1) }
func (systemSource) Seed(int64)   {}

func newRandom() *rand.Rand { return rand.New(systemSource{}) }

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
		isFilling, isUrgent := r.recorder.IsRawFilling(), r.recorder.IsUrgent(isDelivering)
		if time.Now().Before(r.client.view.Load().calmUntil) && !isFilling && !isUrgent {
			continue
		}
		if isDue := time.Since(last) >= interval; isDue || isUrgent || isFilling && added == 0 {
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
		if isFilling || isUrgent {
			r.counts.hurry()
			r.raw.hurry()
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

// flush has the cluster commit all counts so far. It returns the error of the reports that no node
// had accepted yet, and that of repeating the recently accepted ones.
func (r *reporter) flush(ctx context.Context) (unsent, unconfirmed error) {
	if r.client.ctx.Err() != nil {
		return closedError(), nil
	}
	start, oldRejection := time.Now(), r.rejection.Load()
	r.collect()
	if unsent = r.counts.drain(ctx); unsent == nil {
		// The response to the counts says whether to send the raw events.
		r.collectRaw()
		unsent = r.raw.drain(ctx)
	}
	for _, l := range []*lane{r.counts, r.raw} {
		l.outbox.Repeat(start)
		if unsent == nil && unconfirmed == nil {
			unconfirmed = l.drain(ctx)
		}
		l.collected.raise() // After a failure, the sender keeps trying.
	}
	if rejection := r.rejection.Load(); unsent == nil && rejection != oldRejection {
		unsent = rejection
	}
	return unsent, unconfirmed
}
