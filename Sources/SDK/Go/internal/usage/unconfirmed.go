package usage

import "time"

const (
	// A node that has not crashed commits a report within this time.
	commitDelayMax      = 15 * time.Second
	unconfirmedMax      = 64
	unconfirmedBytesMax = 8 << 20
)

// An unconfirmed report was accepted by a node, which can still lose it in a crash.
type unconfirmed struct {
	body       []byte
	acceptedAt time.Time
}

// BodyForCommit returns the body of a request whose response waits until the report is committed.
func (r *Report) BodyForCommit() []byte {
	end := len(r.Body) - 1
	return append(r.Body[:end:end], `,"wait_for_commit":true}`...)
}

// CanKeep reports whether there is room to keep a report. Otherwise it must wait for its commit.
func (o *Outbox) CanKeep(report *Report, now time.Time) bool {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	o.expire(now)
	bytes := len(report.Body)
	for _, kept := range o.unconfirmed {
		bytes += len(kept.body)
	}
	return len(o.unconfirmed) < unconfirmedMax && bytes <= unconfirmedBytesMax
}

// Keep notes that a node has accepted a report without waiting for its commit.
func (o *Outbox) Keep(report *Report, now time.Time) {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	o.unconfirmed = append(o.unconfirmed, unconfirmed{report.Body, now})
}

// Repeat queues the reports again that were possibly not committed at a moment, the newest first.
func (o *Outbox) Repeat(moment time.Time) {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	o.expire(moment)
	for i := len(o.unconfirmed) - 1; i >= 0; i-- {
		kept := o.unconfirmed[i]
		o.reports = append(o.reports, &Report{Body: kept.body, IsRepetition: true})
		o.load.add(0, len(kept.body))
	}
	o.unconfirmed = nil
}

// expire needs the mutex.
func (o *Outbox) expire(now time.Time) {
	for len(o.unconfirmed) > 0 && now.Sub(o.unconfirmed[0].acceptedAt) > commitDelayMax {
		o.unconfirmed[0].body = nil
		o.unconfirmed = o.unconfirmed[1:]
	}
}
