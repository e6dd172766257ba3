package stream

import "bandera.example/sdk/internal/evaluation"

const (
	// DefinitionsMax is the number of flags and segments that a client keeps.
	DefinitionsMax = 200_000
	heldBytesMax   = 256 << 20
)

// A Commit is a set of messages that take effect together.
type Commit struct {
	evaluation.Update
	// ID is the place from which another stream resumes.
	ID string
	// IsUrgent is whether somebody can be waiting for the acknowledgement.
	IsUrgent bool
}

// A Receiver holds the messages of one stream until they are complete. It performs no I/O.
type Receiver struct {
	environment string
	floor       uint64
	// The bases of edits: the JSON of the segments after this stream's last message. The client's
	// segments can be older, or newer in a move.
	segments map[string][]byte

	held          Commit
	heldBytes     int
	needsSnapshot bool // Nothing but a first part can follow.
	needsPart     bool // Nothing but another part can follow.
	hasCommitted  bool
}

// NewReceiver returns the receiver of a stream that resumes another, or starts with a snapshot.
//
// While a client moves, its old stream continues, and the new one repeats some changes. Changes are
// held until they reach the revision floor, so that no flag goes back. Base is the ruleset at the ID
// from which the stream resumes, or nil.
func NewReceiver(environment string, resumes bool, floor uint64, base *evaluation.Ruleset) *Receiver {
	r := &Receiver{environment: environment, floor: floor, segments: map[string][]byte{}, needsSnapshot: !resumes}
	if base != nil {
		for _, segment := range base.Segments() {
			r.segments[segment.Key] = segment.Source
		}
	}
	return r
}

// HasCommitted reports whether the stream has caught up.
func (r *Receiver) HasCommitted() bool { return r.hasCommitted }

// Receive takes the next message, and returns the commit that it completes, or nil. After an error,
// the stream is useless.
func (r *Receiver) Receive(m Message) (*Commit, error) {
	switch {
	case m.Kind == Unknown || m.Kind == Hello || m.Kind == Heartbeat:
		return nil, nil
	case m.Kind == Resync:
		r.held, r.heldBytes, r.needsSnapshot = Commit{}, 0, true
		return nil, nil
	case m.environment != "" && m.environment != r.environment:
		return nil, malformed("the snapshot is of another environment")
	case m.Kind == Snapshot && m.isFirst:
		r.held, r.heldBytes, r.needsSnapshot, r.floor = Commit{}, 0, false, 0
		r.held.IsSnapshot, r.segments = true, map[string][]byte{}
	case r.needsSnapshot || r.needsPart != (m.Kind == Snapshot):
		return nil, malformed("a part of a snapshot is missing")
	}
	r.needsPart = m.Kind == Snapshot && !m.isLast
	if err := r.hold(m); err != nil {
		return nil, err
	}
	if m.id == "" || r.needsPart || m.update.Revision < r.floor {
		return nil, nil
	}
	commit := r.held
	commit.ID, commit.Revision = m.id, m.update.Revision
	commit.IsUrgent = commit.IsUrgent || commit.IsSnapshot || !r.hasCommitted
	r.held, r.heldBytes, r.hasCommitted = Commit{}, 0, true
	return &commit, nil
}

func (r *Receiver) hold(m Message) error {
	if m.edit != nil {
		segment, err := m.edit.apply(r.segments[m.edit.key], m.update.Revision)
		if err != nil {
			return unusableEdit(err)
		}
		if segment != nil {
			m.update.SetSegment(segment.Key, segment)
		}
	}
	for key, flag := range m.update.Flags {
		r.held.SetFlag(key, flag)
	}
	for key, segment := range m.update.Segments {
		r.held.SetSegment(key, segment)
		if segment == nil {
			delete(r.segments, key)
		} else {
			r.segments[key] = segment.Source
		}
	}
	r.held.IsUrgent = r.held.IsUrgent || m.isUrgent
	if r.heldBytes += m.size; r.heldBytes > heldBytesMax || r.held.Size() > DefinitionsMax {
		return malformed("an update has more than %d bytes or %d flags and segments", heldBytesMax, DefinitionsMax)
	}
	return nil
}
