package usage

import (
	"sync"
	"sync/atomic"
)

const (
	outboxRowsMax  = 200_000
	outboxBytesMax = 32 << 20
)

// A Report is the body of a request. It never changes, so that the cluster recognizes a repetition.
type Report struct {
	Body []byte
	// Events is the number of events in it.
	Events uint64
	// IsRepetition is whether a node has accepted it before, and only its commit is in doubt.
	IsRepetition bool

	rows int
}

// An Outbox is the queue of reports that are not delivered yet. It is safe for concurrent use.
type Outbox struct {
	sender      string
	application string
	dropped     atomic.Uint64
	load        load

	// Only the one writer at a time uses these.
	untold losses
	number uint64

	mutex       sync.Mutex
	reports     []*Report
	removed     uint64
	unconfirmed []unconfirmed
}

// NewOutbox returns an empty outbox. The sender starts the IDs of reports, and must be unique.
func NewOutbox(sender, application string) *Outbox {
	return &Outbox{sender: sender, application: Name(application)}
}

// First returns the oldest report, or nil.
func (o *Outbox) First() *Report {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	if len(o.reports) == 0 {
		return nil
	}
	return o.reports[0]
}

// RemoveFirst removes the oldest report, of whose events the cluster has dropped some.
func (o *Outbox) RemoveFirst(dropped uint64) {
	o.dropped.Add(dropped)
	o.mutex.Lock()
	defer o.mutex.Unlock()
	o.load.add(-o.reports[0].rows, -len(o.reports[0].Body))
	o.reports[0] = nil
	o.reports = o.reports[1:]
	o.removed++
}

// Progress returns how many reports were ever added, and how many were removed.
func (o *Outbox) Progress() (added, removed uint64) {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	return o.removed + uint64(len(o.reports)), o.removed
}

// Dropped returns the number of events that were dropped up to the last collection.
func (o *Outbox) Dropped() uint64 { return o.dropped.Load() }

func (o *Outbox) add(report *Report) {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	o.reports = append(o.reports, report)
	o.load.add(report.rows, len(report.Body))
}

func (o *Outbox) room() (rows, bytes int) {
	return outboxRowsMax - int(o.load.rows.Load()), outboxBytesMax - int(o.load.bytes.Load())
}
