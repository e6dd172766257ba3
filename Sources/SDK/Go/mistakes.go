package bandera

import (
	"fmt"
	"strings"
	"sync"
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/usage"
)

const mistakesMax = 1_000

// cures has the errors that a caller causes. The client tells the others when their flag arrives.
var cures = map[ErrorCode]string{
	ErrFlagNotFound:        "check the key and the environment with 'bandera flag list'",
	ErrTypeMismatch:        "call the getter of the flag's type",
	ErrTargetingKeyMissing: "set TargetingKey, or the attribute in the flag's bucket_by",
	ErrInvalidContext:      "convert it with strings.ToValidUTF8",
}

// A mistake is a wrong call. Its attribute is empty unless that was unreadable.
type mistake struct{ flag, code, attribute string }

// mistakes are the wrong calls that were logged.
type mistakes struct {
	mutex   sync.RWMutex
	logged  map[mistake]bool
	written chan struct{} // Closed when the logger has had all of them. Nil before the first.
}

// add reports whether a mistake is new, and there is room for it.
func (m *mistakes) add(wrong mistake) bool {
	isNew := func() bool { return len(m.logged) < mistakesMax && !m.logged[wrong] }
	m.mutex.RLock()
	wasNew := isNew()
	m.mutex.RUnlock()
	if !wasNew {
		return false
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if !isNew() {
		return false
	}
	if m.logged == nil {
		m.logged = map[mistake]bool{}
	}
	wrong.flag = strings.Clone(wrong.flag)
	m.logged[wrong] = true
	return true
}

// later runs write on a goroutine, after the earlier ones. There is at most one for each mistake.
func (m *mistakes) later(write func()) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	earlier, written := m.written, make(chan struct{})
	m.written = written
	go func() {
		defer close(written)
		defer func() { _ = recover() }() // There is no other place to report a logger that fails.
		if earlier != nil {
			<-earlier
		}
		write()
	}()
}

// flush waits briefly for the messages so far, which an exit would lose.
func (m *mistakes) flush() {
	m.mutex.RLock()
	written := m.written
	m.mutex.RUnlock()
	if written != nil {
		select {
		case <-written:
		case <-time.After(closeTimeout):
		}
	}
}

// logMistake does not wait for the logger, except in tests, which seldom close their [InMemory].
func (c *Client) logMistake(message, code, key string) {
	flag := strings.Clone(key)
	write := func() { c.log.Warn(message, "code", code, "flag", flag) }
	if c.records != nil {
		write()
	} else {
		c.mistakes.later(write)
	}
}

// noteMismatch counts a getter of the wrong type, once for each read of a request.
func (c *Client) noteMismatch(key string, r *request, read int) {
	if read == noRead || r.of(c).noteMismatch(read) {
		c.noteFailure(key, evaluation.TypeMismatch)
	}
}

// noteFailure counts a failed evaluation, and logs the first one of each flag and cause.
func (c *Client) noteFailure(key string, failure *evaluation.Failure) {
	key = usage.Name(key)
	if c.reporter != nil {
		w := c.workers.Get().(*worker)
		w.usage.Lock().CountFailure(key, failure.Code)
		w.usage.Unlock()
		c.workers.Put(w)
	}
	if cure := cures[ErrorCode(failure.Code)]; cure != "" && c.mistakes.add(mistake{flag: key, code: failure.Code}) {
		message := fmt.Sprintf("bandera: flag %q returns your default (%s): %s; %s", key, failure.Code, failure.Message, cure)
		c.logMistake(message, failure.Code, key)
	}
}

// noteUnreadable logs once that a flag has ignored an attribute.
func (c *Client) noteUnreadable(key, attribute string) {
	if c.mistakes.add(mistake{flag: key, attribute: attribute}) {
		const cure = "pass a string, a number, a Boolean, a time or a slice of them, or a marshaler that succeeds"
		message := fmt.Sprintf("bandera: flag %q cannot compare the attribute %q; %s", key, attribute, cure)
		c.logMistake(message, string(ErrInvalidContext), key)
	}
}
