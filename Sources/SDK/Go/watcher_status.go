package bandera

import (
	"fmt"
	"time"
)

const (
	expiryNotice   = 14 * 24 * time.Hour
	expiryInterval = 24 * time.Hour
)

// describe writes the state of the connections into a view.
func (w *watcher) describe(v *view) {
	s, urls := w.current, w.plan.URLs()
	v.urls, v.causes, v.refusal = urls, w.trouble.causes(), w.trouble.refusal(urls)
	v.calmUntil = w.plan.CalmUntil()
	if s == nil {
		v.node, v.acknowledger, v.isInSync, v.isCutOff = Node{}, nil, false, w.trouble.isCutOff(urls)
		v.triedAt = w.trouble.oldestFailure(urls)
	} else {
		// A move stays in sync while its new stream catches up.
		v.isInSync = (v.isInSync || s.receiver.HasCommitted()) && !s.isCutOff
		v.isCutOff = s.isCutOff && s.isProbed && w.trouble.hasTried(urls[1:])
		v.refusal, v.triedAt = nil, w.trouble.oldestFailure(urls[1:])
	}
	switch {
	case w.isInSync():
		v.heardAt = s.heardAt
		v.setState(StateLive)
	case v.state == StateNotReady, v.state == StateLive && s == nil && w.trouble.isTokenRefused(urls):
		v.setState(StateStale)
	}
}

func (w *watcher) isInSync() bool {
	return w.current != nil && w.current.receiver.HasCommitted() && !w.current.isCutOff
}

// endTrouble forgets the failures before a stream that works, and returns the problems that end with
// the next view. A resumed stream can run into the same malformed event again, so that problem ends
// only if the stream has got further.
func (w *watcher) endTrouble(hasProgressed bool) []ErrorCode {
	w.trouble = trouble{}
	ended := []ErrorCode{ErrUnavailable, ErrUnauthorized, ErrRefused}
	if hasProgressed {
		ended = append(ended, ErrProtocol)
	}
	return ended
}

// announceStaleness tells subscribers and the log if the flags have become stale. Otherwise it returns
// when they will, or zero.
func (w *watcher) announceStaleness() time.Time {
	v := w.client.view.Load()
	if left, ages := v.timeToStale(); ages && left > 0 {
		return time.Now().Add(left)
	} else if ages {
		w.client.update(func(v *view) { v.setState(StateStale) })
		w.client.log.Warn(fmt.Sprint("bandera: the flags are stale: no up-to-date node for ", v.staleAfter))
	}
	return time.Time{}
}

// checkExpiry warns once a day of a token that expires soon.
func (w *watcher) checkExpiry(expiry int64) {
	isSoon := expiry != 0 && expiry-w.client.clock.now() <= expiryNotice.Milliseconds()
	if isSoon && expiry == w.warnedExpiry && time.Since(w.warnedAt) < expiryInterval {
		return
	}
	w.client.resolve(ErrExpiring)
	if isSoon {
		w.warnedExpiry, w.warnedAt = expiry, time.Now()
		message := "the token expires at " + time.UnixMilli(expiry).UTC().Format(time.RFC3339)
		w.client.tell(Warning, newError(ErrExpiring, message, nil))
	}
}
