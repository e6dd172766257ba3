package stream

import "time"

const (
	acknowledgementInterval = time.Second
	acknowledgementPauseMax = time.Minute
)

// Acknowledgements decides when to acknowledge revisions: urgent ones at once, and others at most
// once a second. It performs no I/O and reads no clock. The zero value has nothing to send.
type Acknowledgements struct {
	revision  uint64
	oldest    time.Time // Zero if nothing is pending.
	isUrgent  bool
	notBefore time.Time
	delay     time.Duration // What the next failure adds to the interval.
}

// Add notes that evaluations include a revision since now.
func (a *Acknowledgements) Add(revision uint64, isUrgent bool, now time.Time) {
	if a.oldest.IsZero() {
		a.oldest = now
	}
	a.revision, a.isUrgent = revision, a.isUrgent || isUrgent
}

// Due returns the time of the next acknowledgement, if one is pending. The time can have passed.
func (a *Acknowledgements) Due() (time.Time, bool) {
	if a.isUrgent || a.notBefore.Before(a.oldest) {
		return a.oldest, !a.oldest.IsZero()
	}
	return a.notBefore, !a.oldest.IsZero()
}

// Take returns the revision to acknowledge now, and when the oldest change in it took effect.
func (a *Acknowledgements) Take(now time.Time) (revision uint64, oldest time.Time) {
	oldest = a.oldest
	a.oldest, a.isUrgent, a.notBefore = time.Time{}, false, now.Add(acknowledgementInterval)
	return a.revision, oldest
}

// Retry makes an acknowledgement that has failed pending again. Each failure in a row doubles the
// pause.
func (a *Acknowledgements) Retry(oldest time.Time) {
	a.oldest, a.notBefore = oldest, a.notBefore.Add(a.delay)
	if a.delay += a.delay + acknowledgementInterval; a.delay >= acknowledgementPauseMax {
		a.delay = acknowledgementPauseMax - acknowledgementInterval
	}
}

// Answered notes that the node has answered an acknowledgement.
func (a *Acknowledgements) Answered() { a.delay = 0 }
