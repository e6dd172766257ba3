package bandera

import (
	"strings"
	"sync"
	"time"

	"bandera.example/sdk/internal/evaluation"
)

// Further reads count as evaluations outside a request.
const requestReadsMax = 1_000

// noRead is the index of an evaluation that no request keeps.
const noRead = -1

// A request has the flags that one HTTP request has read from one client.
type request struct {
	client *Client
	outer  *request // That of an enclosing middleware.

	mutex      sync.Mutex
	reads      []requestRead
	isReported bool
	hasEnded   bool
}

// A requestRead has all that its events need. The handler may have changed the attributes since.
type requestRead struct {
	reading
	user        evaluation.Context // Without attributes.
	hasMismatch bool
}

// of returns the request that a client reports, or nil.
func (r *request) of(client *Client) *request {
	for r != nil && r.client != client {
		r = r.outer
	}
	return r
}

// note keeps the last evaluation of w, and returns its index. Only a new one must be counted.
func (r *request) note(w *worker, result evaluation.Result) (index int, isNew bool) {
	read := requestRead{reading: w.reading(result), user: w.Context}
	r.mutex.Lock()
	defer r.mutex.Unlock()
	for i := range r.reads {
		// A phase can begin or end during the request, so only two units can differ.
		old := &r.reads[i]
		if old.isOf(read.flag.Key, &read.user) && old.variant == read.variant &&
			(old.unit == read.unit || !old.hasUnit || !read.hasUnit) {
			return i, false
		}
	}
	if r.hasEnded || len(r.reads) == requestReadsMax {
		return noRead, true
	}
	read.unit, read.user.Attributes = strings.Clone(read.unit), nil
	r.reads = append(r.reads, read)
	return len(r.reads) - 1, true
}

// noteMismatch reports whether a read has the wrong type for the first time, and so must be counted.
func (r *request) noteMismatch(index int) bool {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.hasEnded {
		return true
	}
	isNew := !r.reads[index].hasMismatch
	r.reads[index].hasMismatch = true
	return isNew
}

// variant returns the variant that the request has last read for a user, or "".
func (r *request) variant(key string, user *evaluation.Context) string {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	for i := len(r.reads) - 1; i >= 0; i-- {
		if r.reads[i].isOf(key, user) {
			return r.reads[i].variant
		}
	}
	return ""
}

// report tracks the request for each read, as the flag was at that time. Only the first call counts.
func (r *request) report(latency time.Duration, hasFailed bool) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.isReported {
		return
	}
	r.isReported = true
	for i := range r.reads {
		read := &r.reads[i]
		r.track(Latency(read.flag.Key, latency), read)
		if hasFailed {
			r.track(Event{Name: EventError, Flag: read.flag.Key}, read)
		}
	}
}

func (r *request) track(event Event, read *requestRead) {
	c, user := r.client, publicContext(read.user)
	event.Variant = read.variant
	if c.records != nil {
		c.records.addEvent(user, event, nil)
	}
	if c.reporter != nil && event.isValid() {
		w := c.worker(&user)
		w.trackBuiltIn(event, &read.reading, w.Clock, nil)
		c.workers.Put(w)
	}
}

// end makes each evaluation count again, for goroutines that outlive the request.
func (r *request) end() {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.reads, r.hasEnded = nil, true
}

func (r *requestRead) isOf(key string, user *evaluation.Context) bool {
	return r.flag.Key == key && r.user.TargetingKey == user.TargetingKey && r.user.Company == user.Company &&
		r.user.Plan == user.Plan && r.user.Role == user.Role && r.user.Region == user.Region
}
