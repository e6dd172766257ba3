package tests

import (
	"math/rand"
	"testing"
	"time"

	"bandera.example/sdk/internal/stream"
)

// A schedule runs acknowledgements in virtual milliseconds.
type schedule struct{ *stream.Acknowledgements }

func newSchedule() schedule { return schedule{stream.NewAcknowledgements(rand.New(rand.NewSource(1)))} }

func (s schedule) change(revision uint64, isUrgent bool, now int64) {
	commit := &stream.Commit{IsUrgent: isUrgent}
	commit.Revision = revision
	commit.SetFlag("f", nil)
	s.Add(commit, time.UnixMilli(now), time.Time{})
}

// due is 0 for any earlier time, and -1 for never.
func (s schedule) due(wanted uint64) int64 {
	switch moment, isScheduled := s.Due(wanted); {
	case !isScheduled:
		return -1
	case moment.IsZero():
		return 0
	default:
		return moment.UnixMilli()
	}
}

func TestOnlyUrgentAcknowledgementsSkipTheInterval(t *testing.T) {
	s := newSchedule()
	equal(t, s.due(7), -1)
	s.change(1, true, 0)
	equal(t, s.due(0), 0)
	s.Take(0, time.UnixMilli(0))
	s.change(2, false, 10)
	equal(t, s.due(0), 1_000)
	s.change(3, true, 20)
	equal(t, s.due(0), 20)
	equal(t, s.Take(0, time.UnixMilli(20)), stream.Acknowledgement{Revision: 3, DelayMilliseconds: 10})
	equal(t, 20_020 <= s.due(0) && s.due(0) <= 30_020, true)
}

func TestAnUrgentChangeResetsTheBackoffOfAcknowledgements(t *testing.T) {
	s := newSchedule()
	s.change(1, true, 0)
	fail := func() int64 {
		now := s.due(0)
		equal(t, s.Take(0, time.UnixMilli(now)).DelayMilliseconds, now)
		s.Failed(time.UnixMilli(now))
		return s.due(0) - now
	}
	for _, full := range []int64{50, 100, 200, 400, 800, 1_600, 3_200, 5_000, 5_000} {
		pause := fail()
		equal(t, full/2 <= pause && pause <= full, true)
	}
	s.change(2, true, s.due(0)-1_000)
	equal(t, fail() <= 50, true)
}

func TestAChangeOrAWishEndsTheCalmAfterAFailover(t *testing.T) {
	s := newSchedule()
	s.Add(&stream.Commit{IsUrgent: true}, time.UnixMilli(0), time.UnixMilli(3_000))
	equal(t, []int64{s.due(0), s.due(7)}, []int64{3_000, 0})
	s.change(2, false, 10)
	equal(t, s.due(0), 0)
	equal(t, s.Take(7, time.UnixMilli(10)).Wanted, 7)
	equal(t, []int64{s.due(7), s.due(6)}, []int64{1_010, 0})
}
