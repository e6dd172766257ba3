package transport

import (
	"context"
	"fmt"
	"io"
	"sync/atomic"
	"time"
)

// SilenceMax is the longest pause in a healthy stream.
const SilenceMax = 5 * time.Second

// ErrSilent ends a stream that has paused for longer than SilenceMax.
var ErrSilent = fmt.Errorf("the stream was silent for %v", SilenceMax)

// Age returns the time since a moment. The monotonic clock stops while the machine is suspended,
// and the wall clock can be set back, so the greater of the two counts.
func Age(moment time.Time) time.Duration {
	now := time.Now()
	age := now.Sub(moment)
	if wall := time.Duration(now.UnixNano() - moment.UnixNano()); wall > age {
		return wall
	}
	return age
}

// A watchdog cancels a request whose response is silent. It also rejects bytes that it reads after
// such a pause, because they can have waited in the socket of a frozen process.
type watchdog struct {
	source   io.ReadCloser // Nil until the response has started.
	cancel   context.CancelFunc
	timer    *time.Timer
	heardAt  atomic.Pointer[time.Time]
	hasFired atomic.Bool
}

func newWatchdog(ctx context.Context) (context.Context, *watchdog) {
	w, now := new(watchdog), time.Now()
	w.heardAt.Store(&now)
	ctx, w.cancel = context.WithCancel(ctx)
	w.timer = time.AfterFunc(SilenceMax, func() {
		w.hasFired.Store(true)
		w.cancel()
	})
	return ctx, w
}

func (w *watchdog) Read(buffer []byte) (int, error) {
	count, err := w.source.Read(buffer)
	if !w.hear() {
		return 0, ErrSilent
	}
	return count, err
}

// hear notes that a read has ended, and reports whether it was in time.
func (w *watchdog) hear() bool {
	now := time.Now()
	if w.isSilent() {
		return false
	}
	w.heardAt.Store(&now)
	w.timer.Reset(SilenceMax)
	return true
}

func (w *watchdog) isSilent() bool { return w.hasFired.Load() || Age(*w.heardAt.Load()) > SilenceMax }

func (w *watchdog) close() {
	w.timer.Stop()
	w.cancel()
	if w.source != nil {
		w.source.Close()
	}
}
