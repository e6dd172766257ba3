package stream

import (
	"math/rand"
	"time"

	"bandera.example/sdk/internal/connection"
)

const (
	acknowledgementInterval = time.Second
	signOfLifeMin           = 20 * time.Second
	signOfLifeMax           = 30 * time.Second
)

// An Acknowledgement tells a node that evaluations include a revision.
type Acknowledgement struct {
	Revision uint64 `json:"revision"`
	// DelayMilliseconds is the age of the oldest change that it acknowledges.
	DelayMilliseconds int64 `json:"delay_ms"`
	// Wanted asks for a bookmark as soon as the node has this revision.
	Wanted uint64 `json:"wanted,omitempty"`
	// IsLeaving announces that the client is being closed.
	IsLeaving bool `json:"leaving,omitempty"`
}

// Acknowledgements decides when to acknowledge: urgent changes and a newly wanted revision at once,
// other changes at most once a second, and a quiet stream as a sign of life. It performs no I/O and
// reads no clock.
type Acknowledgements struct {
	random *rand.Rand

	revision  uint64
	oldest    time.Time // Of the changes that no request has taken, or zero.
	deadline  time.Time // Of the next request, even without a change. Zero before the first commit.
	notBefore time.Time // Applies to changes that are not urgent, and to a repeated wish.
	failures  int

	// Of the last request.
	wanted      uint64
	takenOldest time.Time
}

// NewAcknowledgements returns the schedule of a stream that has no commit yet.
func NewAcknowledgements(random *rand.Rand) *Acknowledgements {
	return &Acknowledgements{random: random}
}

// Add notes that evaluations include a commit since now. The acknowledgement of a resumption without
// changes waits until calmUntil.
func (a *Acknowledgements) Add(commit *Commit, now, calmUntil time.Time) {
	a.revision = commit.Revision
	hasChanges := commit.IsSnapshot || commit.Size() > 0
	if hasChanges && a.oldest.IsZero() {
		a.oldest = now
	}
	if commit.IsUrgent {
		if a.deadline, a.failures = now, 0; !hasChanges && now.Before(calmUntil) {
			a.deadline = calmUntil
		}
	}
}

// Due returns the time of the next request, which can have passed, unless the stream has no commit
// yet. Wanted is the revision that the application waits for, or 0.
func (a *Acknowledgements) Due(wanted uint64) (time.Time, bool) {
	switch {
	case a.deadline.IsZero():
		return time.Time{}, false
	case wanted != 0 && wanted != a.wanted:
		return time.Time{}, true
	case (wanted != 0 || !a.oldest.IsZero()) && a.notBefore.Before(a.deadline):
		return a.notBefore, true
	default:
		return a.deadline, true
	}
}

// Take returns the request to send now. Answer with Failed or Answered.
func (a *Acknowledgements) Take(wanted uint64, now time.Time) Acknowledgement {
	acknowledgement := Acknowledgement{Revision: a.revision, Wanted: wanted}
	if !a.oldest.IsZero() {
		acknowledgement.DelayMilliseconds = now.Sub(a.oldest).Milliseconds()
	}
	a.wanted, a.takenOldest, a.oldest = wanted, a.oldest, time.Time{}
	a.notBefore = now.Add(acknowledgementInterval)
	a.deadline = now.Add(connection.Between(signOfLifeMin, signOfLifeMax, a.random))
	return acknowledgement
}

// Failed schedules the repetition of the last request.
func (a *Acknowledgements) Failed(now time.Time) {
	if !a.takenOldest.IsZero() {
		a.oldest = a.takenOldest
	}
	a.failures++
	if a.notBefore = now.Add(connection.Backoff(a.failures, a.random)); a.notBefore.Before(a.deadline) {
		a.deadline = a.notBefore
	}
}

// Answered notes that the last request needs no repetition.
func (a *Acknowledgements) Answered() { a.failures = 0 }
