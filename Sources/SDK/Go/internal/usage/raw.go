package usage

import (
	"encoding/binary"
	"encoding/json"
	"sync/atomic"
	"unicode/utf8"

	"bandera.example/sdk/internal/evaluation"
)

const (
	rawRowsMax  = 50_000
	rawBytesMax = 16 << 20
	rawRowBytes = 160 // The size of a row's names and numbers in a report.
)

// The states of a recorder. Until the first response, it collects raw events but does not send them.
const (
	keepUnknown = iota
	keepEvents
	keepNothing
)

// EvaluationEvent is the name of an evaluation among raw events and in a phase.
const EvaluationEvent = "evaluation"

// A RawEvent is a single evaluation or event, for an environment that keeps them.
type RawEvent struct {
	Name, Flag, Variant string
	Revision            uint64
	// Phase is 0 unless the event is an exposure.
	Phase       uint64
	Time        int64
	Thousandths int64
	// Metadata is a result of [EncodeMetadata].
	Metadata []byte
}

type rawRow struct {
	Name     string `json:"name"`
	Flag     string `json:"flag,omitempty"`
	Variant  string `json:"variant,omitempty"`
	User     string `json:"user,omitempty"`
	Company  string `json:"company,omitempty"`
	Plan     string `json:"plan,omitempty"`
	Role     string `json:"role,omitempty"`
	Region   string `json:"region,omitempty"`
	Revision uint64 `json:"revision,omitempty"`
	Phase    uint64 `json:"phase,omitempty"`
	Time     int64  `json:"time"`
	Count    uint64 `json:"count"`
	Sum      int64  `json:"sum,omitempty"`
}

// A rawBuffer has the raw events of one shard.
type rawBuffer struct {
	table[total]
	dropped uint64
}

// A load is the size of some rows.
type load struct{ rows, bytes atomic.Int64 }

func (l *load) add(rows, bytes int) {
	l.rows.Add(int64(rows))
	l.bytes.Add(int64(bytes))
}

// CollectsRaw reports whether [Handle.AddRaw] has any effect.
func (h *Handle) CollectsRaw() bool { return h.recorder.keeping.Load() != keepNothing }

// AddRaw records a raw event, or counts it as dropped.
func (h *Handle) AddRaw(e *RawEvent, user *evaluation.Context) {
	r, b := h.recorder, h.Lock()
	defer h.Unlock()
	if !h.CollectsRaw() {
		return
	}
	raw := &h.shard.raw
	b.key = appendRawKey(b.key[:0], e, user, len(raw.rows))
	rows, size := len(raw.rows), len(b.key)+rawRowBytes
	var room limit // Without room, an evaluation can still add to its row.
	if r.hasRawRoom(size) {
		room = limit{rawRowsMax, rawBytesMax}
	}
	index, ok := raw.find(b.key, room)
	if !ok {
		raw.dropped++
		return
	}
	if index == rows {
		r.rawLoad.add(1, size)
	}
	raw.rows[index].value.add(&Observation{Time: e.Time, Thousandths: e.Thousandths})
}

func appendRawKey(key []byte, e *RawEvent, user *evaluation.Context, rows int) []byte {
	targetingKey := user.TargetingKey
	if len(targetingKey) > textBytesMax {
		targetingKey = ""
	}
	for _, text := range [...]string{e.Name, e.Flag, e.Variant, targetingKey, user.Company, user.Plan, user.Role, user.Region} {
		key = appendText(key, text)
	}
	// Only evaluations add up, so the key of another event has the number of its row.
	if e.Name == EvaluationEvent {
		rows = 0
	}
	key = binary.AppendUvarint(binary.AppendUvarint(binary.AppendUvarint(key, e.Revision), e.Phase), uint64(rows))
	return append(key, e.Metadata...)
}

// hasRawRoom includes the reports that are not delivered yet.
func (r *Recorder) hasRawRoom(size int) bool {
	sent := &r.RawOutbox.load
	return r.rawLoad.rows.Load()+sent.rows.Load() < rawRowsMax &&
		r.rawLoad.bytes.Load()+sent.bytes.Load()+int64(size) <= rawBytesMax
}

// AskAboutEvents causes a report, even an empty one, since only its response says whether the
// environment keeps events.
func (h *Handle) AskAboutEvents() {
	if !h.recorder.KeepsEvents() {
		h.Lock().asks = true
		h.Unlock()
	}
}

// KeepsEvents reports whether the last response asked for raw events.
func (r *Recorder) KeepsEvents() bool { return r.keeping.Load() == keepEvents }

// SetKeepsEvents takes in the member keep_events of a response.
func (r *Recorder) SetKeepsEvents(keeps bool) {
	if keeps {
		r.keeping.Store(keepEvents)
	} else if r.keeping.Swap(keepNothing) != keepNothing {
		r.each(func(s *shard) {
			r.releaseRaw(&s.raw)
			s.raw = rawBuffer{}
		})
	}
}

// IsRawFilling reports whether the raw events cannot wait for the regular report.
func (r *Recorder) IsRawFilling() bool {
	return r.rawLoad.rows.Load() >= rawRowsMax/5 || r.rawLoad.bytes.Load() >= rawBytesMax/5
}

// CollectRaw moves the raw events into r.RawOutbox, if the environment keeps them.
func (r *Recorder) CollectRaw() {
	if !r.KeepsEvents() {
		return
	}
	r.collectingRaw.Lock()
	defer r.collectingRaw.Unlock()
	w := r.RawOutbox.newWriter(r.clock())
	for i := range r.shards {
		s := &r.shards[i]
		s.Lock()
		s.raw, r.spareRaw = r.spareRaw, s.raw
		s.Unlock()
		w.writeRaw(&r.spareRaw)
		r.releaseRaw(&r.spareRaw)
		r.spareRaw.reset()
		r.spareRaw.dropped = 0
	}
	if w.draft.rows > 0 || w.draft.rawDropped > 0 {
		w.seal()
	}
}

func (r *Recorder) releaseRaw(b *rawBuffer) {
	r.rawLoad.add(-len(b.rows), -len(b.keys)-rawRowBytes*len(b.rows))
}

func (w *writer) writeRaw(b *rawBuffer) {
	w.draft.rawDropped += b.dropped
	for i := range b.rows {
		key, total := keyReader(b.key(i)), b.rows[i].value
		row := rawRow{
			key.field(), key.field(), key.field(), key.text(), key.field(), key.field(), key.field(), key.field(),
			key.number(), key.number(), total.time, total.count, total.sum,
		}
		if !utf8.ValidString(row.User) {
			row.User = ""
		}
		text, _ := json.Marshal(row) // Strings and integers cannot fail.
		if key.number(); len(key) > 0 {
			text = append(append(append(text[:len(text)-1], `,"metadata":`...), key...), '}')
		}
		w.addText(&w.draft.raw, text, 0, 0)
	}
}
