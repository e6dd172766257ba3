package bandera

import (
	"sync/atomic"
	"time"
)

// clockToleranceMilliseconds is a difference that the delay of an event can explain.
const clockToleranceMilliseconds = 250

// Heartbeats that have waited for a paused process are read within clockBurst of each other.
const clockBurst = time.Second

// A clock has the cluster's time, in milliseconds since 1970.
type clock struct {
	offset atomic.Int64
	fixed  atomic.Pointer[time.Time] // Set by tests.

	// Of the last heartbeat, if it would have set the clock back. Only correct uses these.
	doubt     int64
	doubtedAt time.Time
}

func (c *clock) now() int64 {
	if fixed := c.fixed.Load(); fixed != nil {
		return fixed.UnixMilli()
	}
	return time.Now().UnixMilli() + c.offset.Load()
}

// correct takes in the time that a node has told. A heartbeat that is read late names a past time.
// So it sets the clock back only if the one before it agrees.
func (c *clock) correct(milliseconds int64, isHello bool) {
	difference, doubt := milliseconds-c.now(), c.doubt
	if c.doubt = 0; milliseconds <= 0 || isTolerable(difference) {
		return
	}
	isConfirmed := doubt != 0 && isTolerable(difference-doubt) && time.Since(c.doubtedAt) >= clockBurst
	if isHello || isConfirmed || difference > 0 {
		c.offset.Add(difference)
	} else {
		c.doubt, c.doubtedAt = difference, time.Now()
	}
}

func isTolerable(difference int64) bool {
	return -clockToleranceMilliseconds <= difference && difference <= clockToleranceMilliseconds
}
