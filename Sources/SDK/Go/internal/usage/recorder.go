// Package usage counts evaluations and events, and turns them into reports. It performs no I/O, and
// its memory is bounded.
package usage

import (
	"runtime"
	"sync"
	"sync/atomic"
)

const shardsMax = 32

// A Recorder has a buffer for each processor, so that goroutines seldom share a lock or a cache line.
type Recorder struct {
	// RawOutbox has the reports of raw events.
	RawOutbox *Outbox

	clock    func() int64
	shards   []shard
	assigned atomic.Uint32

	collecting sync.Mutex
	spare      *Buffer

	keeping       atomic.Int32
	rawLoad       load // Of the shards.
	collectingRaw sync.Mutex
	spareRaw      rawBuffer
}

type shard struct {
	sync.Mutex
	buffer *Buffer
	raw    rawBuffer
	_      [112]byte // Keeps the next shard out of this one's cache lines.
}

// NewRecorder returns an empty recorder. The clock returns milliseconds since 1970.
func NewRecorder(clock func() int64, rawOutbox *Outbox) *Recorder {
	count := runtime.GOMAXPROCS(0)
	if count > shardsMax {
		count = shardsMax
	}
	r := &Recorder{RawOutbox: rawOutbox, clock: clock, shards: make([]shard, count), spare: new(Buffer)}
	for i := range r.shards {
		r.shards[i].buffer = new(Buffer)
	}
	return r
}

// A Handle gives one goroutine at a time access to a buffer.
type Handle struct {
	recorder *Recorder
	shard    *shard
}

// NewHandle returns a handle. Reusing it keeps related events in one buffer.
func (r *Recorder) NewHandle() Handle { return Handle{r, &r.shards[0]} }

// Lock returns a buffer that the caller can use until Unlock.
func (h *Handle) Lock() *Buffer {
	if !h.shard.TryLock() {
		// Handles move apart until each busy one has a shard of its own.
		h.shard = &h.recorder.shards[h.recorder.assigned.Add(1)%uint32(len(h.recorder.shards))]
		h.shard.Lock()
	}
	buffer := h.shard.buffer
	if buffer.start == 0 {
		buffer.start = h.recorder.clock()
	}
	return buffer
}

// Unlock gives the buffer back.
func (h *Handle) Unlock() { h.shard.Unlock() }

// IsUrgent reports whether a buffer is filling up, or has observations that can be delivered.
func (r *Recorder) IsUrgent(isDelivering bool) bool {
	isUrgent := false
	r.each(func(s *shard) { isUrgent = isUrgent || s.buffer.isUrgent(isDelivering) })
	return isUrgent
}

// Dropped returns the number of events that were dropped since the last collection.
func (r *Recorder) Dropped() (count uint64) {
	r.each(func(s *shard) { count += s.buffer.losses.total })
	return count
}

func (r *Recorder) each(visit func(*shard)) {
	for i := range r.shards {
		s := &r.shards[i]
		s.Lock()
		visit(s)
		s.Unlock()
	}
}

// Collect moves all events into an outbox. Evaluations wait only for the exchange of a pointer.
func (r *Recorder) Collect(outbox *Outbox) {
	r.collecting.Lock()
	defer r.collecting.Unlock()
	w := outbox.newWriter(r.clock())
	for i := range r.shards {
		s := &r.shards[i]
		s.Lock()
		isUsed := s.buffer.start != 0
		if isUsed {
			s.buffer, r.spare = r.spare, s.buffer
			outbox.dropped.Add(r.spare.losses.total)
		}
		s.Unlock()
		if isUsed {
			w.write(r.spare)
			r.spare.reset()
		}
	}
	w.close()
}
