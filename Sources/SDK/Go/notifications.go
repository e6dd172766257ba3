package bandera

const notificationsMax = 1_024

// A Kind is the kind of a [Notification].
type Kind string

const (
	// Ready means that the client has flags, or is live again after Stale or Failed.
	Ready Kind = "ready"
	// Changed means that the results of some flags can have changed.
	Changed Kind = "changed"
	// Stale means that the flags can be out of date.
	Stale Kind = "stale"
	// Failed means that the client cannot receive changes. It keeps its flags, and keeps trying.
	Failed Kind = "failed"
	// Warning means that something else needs attention, such as a token that expires soon.
	Warning Kind = "warning"
)

// A Notification tells a subscriber what has happened to a client.
type Notification struct {
	// Kind says what has happened.
	Kind Kind
	// State is the client's state at that moment.
	State State
	// Revision is the client's revision at that moment.
	Revision uint64
	// Flags has the sorted keys of Changed, including those of flags that depend on a changed
	// segment or prerequisite. If it is nil, any flag can have changed.
	Flags []string
	// Err is the problem of Failed and Warning. A problem is told once, until it has ended.
	Err *Error
}

// Subscribe returns a channel of notifications, which starts with the current state and problems.
// The channel is closed by stop, and when the client is closed. A notification arrives only after
// the client's methods show what it tells.
//
// The client never waits for a subscriber. If 1,024 notifications are unread, it replaces them by
// the current state and problems, and one [Changed] without flags.
func (c *Client) Subscribe() (notifications <-chan Notification, stop func()) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	subscriber := c.notifier.subscribe()
	return subscriber, func() {
		c.mutex.Lock()
		defer c.mutex.Unlock()
		c.notifier.unsubscribe(subscriber)
	}
}

// tell notifies and logs a problem that leaves the view as it is.
func (c *Client) tell(kind Kind, problem *Error) {
	c.step(func() { c.notifier.open(kind, problem) })
}

// resolve ends a problem, and leaves the view as it is.
func (c *Client) resolve(code ErrorCode) {
	c.step(func() { c.notifier.resolve(code) })
}

// A notifier decides what subscribers are told. It never blocks, and is not safe for concurrent use.
type notifier struct {
	subscribers map[chan Notification]struct{}
	problems    []Notification
	unlogged    []Notification // The problems that the current step has opened.
	state       State
	revision    uint64
	isClosed    bool
}

func (n *notifier) subscribe() chan Notification {
	subscriber := make(chan Notification, notificationsMax)
	if n.isClosed {
		close(subscriber)
		return subscriber
	}
	if n.subscribers == nil {
		n.subscribers = map[chan Notification]struct{}{}
	}
	n.subscribers[subscriber] = struct{}{}
	n.introduce(subscriber)
	return subscriber
}

func (n *notifier) unsubscribe(subscriber chan Notification) {
	if _, ok := n.subscribers[subscriber]; ok {
		delete(n.subscribers, subscriber)
		close(subscriber)
	}
}

func (n *notifier) close() {
	n.isClosed = true
	for subscriber := range n.subscribers {
		n.unsubscribe(subscriber)
	}
}

// open tells a problem, unless one with its code is open.
func (n *notifier) open(kind Kind, problem *Error) {
	for _, open := range n.problems {
		if open.Err.Code == problem.Code {
			return
		}
	}
	notification := Notification{Kind: kind, Err: problem}
	n.problems, n.unlogged = append(n.problems, notification), append(n.unlogged, notification)
	n.send(notification)
}

func (n *notifier) resolve(codes ...ErrorCode) { n.setState(n.state, n.revision, codes) }

// setState also ends problems, so that a recovery with a new state is one notification.
func (n *notifier) setState(state State, revision uint64, ended []ErrorCode) {
	hasChanged, hadFailed := state != n.state, n.hasFailed()
	n.state, n.revision = state, revision
	for _, code := range ended {
		for i, open := range n.problems {
			if open.Err.Code == code {
				n.problems = append(n.problems[:i], n.problems[i+1:]...)
				break
			}
		}
	}
	hasRecovered := hadFailed && !n.hasFailed() && state == StateLive
	if hasRecovered || hasChanged && state != StateNotReady {
		n.send(n.stateNotification())
	}
}

func (n *notifier) hasFailed() bool {
	for _, open := range n.problems {
		if open.Kind == Failed {
			return true
		}
	}
	return false
}

func (n *notifier) stateNotification() Notification {
	if n.state == StateStale {
		return Notification{Kind: Stale}
	}
	return Notification{Kind: Ready}
}

func (n *notifier) send(notification Notification) {
	for subscriber := range n.subscribers {
		if len(subscriber) < cap(subscriber) {
			n.deliver(subscriber, notification)
			continue
		}
		for len(subscriber) > 0 {
			select {
			case <-subscriber:
			default: // The subscriber has taken the last one.
			}
		}
		n.introduce(subscriber)
		n.deliver(subscriber, Notification{Kind: Changed})
	}
}

func (n *notifier) introduce(subscriber chan Notification) {
	if n.state != StateNotReady {
		n.deliver(subscriber, n.stateNotification())
	}
	for _, problem := range n.problems {
		n.deliver(subscriber, problem)
	}
}

// deliver needs room in the channel.
func (n *notifier) deliver(subscriber chan Notification, notification Notification) {
	notification.State, notification.Revision = n.state, n.revision
	notification.Flags = append([]string(nil), notification.Flags...)
	subscriber <- notification
}
