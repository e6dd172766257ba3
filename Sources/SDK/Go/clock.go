package bandera

import (
	"sync/atomic"
	"time"
)

// clockToleranceMilliseconds is a difference that the delay of an event can explain.
const clockToleranceMilliseconds = 250

// A clock has the cluster's time, in milliseconds since 1970.
type clock struct {
	offset atomic.Int64
	fixed  atomic.Pointer[time.Time] // Set by tests.
}

func (c *clock) now() int64 {
	if fixed := c.fixed.Load(); fixed != nil {
		return fixed.UnixMilli()
	}
	return time.Now().UnixMilli() + c.offset.Load()
}

// correct takes in the time that a node has just told.
func (c *clock) correct(milliseconds int64) {
	difference := milliseconds - c.now()
	if milliseconds > 0 && (difference > clockToleranceMilliseconds || difference < -clockToleranceMilliseconds) {
		c.offset.Add(difference)
	}
}
