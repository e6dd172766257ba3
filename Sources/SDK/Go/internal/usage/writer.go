package usage

import (
	"encoding/json"
	"fmt"
	"math"
	"unicode/utf8"
)

const (
	reportBytesMax = 1<<20 - 2_048 // Leaves room for the envelope.
	reportRowsMax  = 10_000
	reportKeysMax  = 50_000
	// So many keys fit into a report even if every byte needs an escape.
	rowKeysMax = 128
)

type variant struct {
	Flag    string `json:"flag"`
	Variant string `json:"variant,omitempty"`
}

type usageRow struct {
	variant
	Company string `json:"company,omitempty"`
	Plan    string `json:"plan,omitempty"`
	Role    string `json:"role,omitempty"`
	Region  string `json:"region,omitempty"`
	Counts  Counts `json:"counts"`
}

type usersRow struct {
	variant
	Keys []string `json:"keys"`
}

type observationRow struct {
	Phase
	Labels
	Unit   string  `json:"unit"`
	Arm    *uint64 `json:"arm,omitempty"`
	Bypass string  `json:"bypass,omitempty"`
	Event  string  `json:"event,omitempty"`
	Time   int64   `json:"time"`
	Count  uint64  `json:"count"`
	Sum    int64   `json:"sum,omitempty"`
}

type lossRow struct {
	Phase
	Dropped uint64 `json:"dropped"`
}

// A draft is a report that has room for more rows.
type draft struct {
	usage, users, observations, failures, raw []byte // Rows, each followed by a comma.
	rows, keys, bytes                         int
	events, dropped, rawDropped               uint64
}

// A writer turns buffers into reports, and drops the rows that the outbox has no room for.
type writer struct {
	outbox            *Outbox
	start             int64
	rowRoom, byteRoom int
	draft             draft
	failures          failures // Of all buffers.
	asks              bool
}

func (o *Outbox) newWriter(now int64) *writer {
	w := &writer{outbox: o, start: now}
	w.rowRoom, w.byteRoom = o.room()
	return w
}

func (w *writer) write(b *Buffer) {
	if b.start < w.start {
		w.start = b.start
	}
	w.outbox.untold.add(b.losses)
	w.asks = w.asks || b.asks
	for key, row := range b.failures {
		w.failures.add(key, row.Count)
	}
	variants := w.writeUsage(&b.usage)
	w.writeObservations(&b.observations)
	w.writeUsers(&b.users, variants)
}

// writeUsage returns the variant of each row.
func (w *writer) writeUsage(t *table[Counts]) []variant {
	variants := make([]variant, len(t.rows))
	for i := range t.rows {
		key := keyReader(t.key(i))
		variants[i] = variant{key.field(), key.field()}
		row := usageRow{variants[i], key.field(), key.field(), key.field(), key.field(), t.rows[i].value}
		if w.hasRoom() {
			w.add(&w.draft.usage, row, 0, row.Counts.events())
		} else {
			w.drop(row.Counts.events())
		}
	}
	return variants
}

// writeObservations keeps the order of arrival, so that a full outbox cuts all arms alike.
func (w *writer) writeObservations(t *table[total]) {
	for i := range t.rows {
		key, total := keyReader(t.key(i)), t.rows[i].value
		flag, unit, event, bypass, id, arm := key.text(), key.text(), key.text(), key.text(), key.number(), key.number()
		row := observationRow{Phase{flag, id}, Labels{}, unit, nil, bypass, event, total.time, total.count, total.sum}
		if event == "" && bypass == "" {
			row.Arm, row.Labels = &arm, Labels{key.field(), key.field(), key.field(), key.field()}
		}
		if w.hasRoom() {
			w.add(&w.draft.observations, row, 0, row.Count)
		} else {
			w.drop(row.Count)
			w.outbox.untold.attribute(row.Phase, row.Count)
		}
	}
}

func (w *writer) writeUsers(t *table[struct{}], variants []variant) {
	pending := map[variant][]string{}
	flush := func(v variant) {
		// Keys only refine an estimate, so they leave half of the outbox to the counts.
		if keys := pending[v]; w.hasRoom() && w.byteRoom > outboxBytesMax/2 {
			w.add(&w.draft.users, usersRow{v, keys}, len(keys), 0)
		} else {
			w.drop(uint64(len(keys)))
		}
		delete(pending, v)
	}
	for i := range t.rows {
		key := keyReader(t.key(i))
		if v, user := variants[key.number()], key.text(); utf8.ValidString(user) {
			if pending[v] = append(pending[v], user); len(pending[v]) == rowKeysMax {
				flush(v)
			}
		}
	}
	for v := range pending {
		flush(v)
	}
}

// close tells the failures and the losses if there is room, and finishes the last report.
func (w *writer) close() {
	for _, row := range w.failures {
		if w.hasRoom() {
			w.add(&w.draft.failures, row, 0, 0)
		}
	}
	if untold := w.outbox.untold; w.hasRoom() {
		for phase, count := range untold.byPhase {
			if count > math.MaxUint32 {
				count = math.MaxUint32
			}
			w.add(&w.draft.observations, lossRow{phase, count}, 0, 0)
		}
		w.draft.dropped, w.outbox.untold = untold.total, losses{}
	}
	if w.draft.rows > 0 || w.draft.dropped > 0 || w.asks && w.hasRoom() {
		w.seal()
	}
}

func (w *writer) hasRoom() bool { return w.rowRoom > 0 && w.byteRoom > 0 }

func (w *writer) drop(events uint64) {
	w.outbox.untold.total += events
	w.outbox.dropped.Add(events)
}

// add appends a row to one of the draft's lists.
func (w *writer) add(list *[]byte, row any, keys int, events uint64) {
	text, _ := json.Marshal(row) // Strings and integers cannot fail.
	w.addText(list, text, keys, events)
}

func (w *writer) addText(list *[]byte, text []byte, keys int, events uint64) {
	d, size := &w.draft, len(text)+1
	if d.rows == reportRowsMax || d.keys+keys > reportKeysMax || d.bytes+size > reportBytesMax {
		w.seal()
	}
	*list = append(append(*list, text...), ',')
	d.rows, d.keys, d.bytes, d.events = d.rows+1, d.keys+keys, d.bytes+size, d.events+events
	w.rowRoom, w.byteRoom = w.rowRoom-1, w.byteRoom-size
}

func (w *writer) seal() {
	elements := func(list []byte) []byte {
		if len(list) == 0 {
			return nil
		}
		return list[:len(list)-1]
	}
	o, d := w.outbox, &w.draft
	o.number++
	body := fmt.Appendf(nil, `{"id":"%s-%d","start":%d,"dropped":%d,"usage":[%s],"users":[%s],"observations":[%s]`,
		o.sender, o.number, w.start, d.dropped, elements(d.usage), elements(d.users), elements(d.observations))
	if o.application != "" {
		name, _ := json.Marshal(o.application) // A string cannot fail.
		body = fmt.Appendf(body, `,"application":%s`, name)
	}
	if d.failures != nil {
		body = fmt.Appendf(body, `,"failures":[%s]`, elements(d.failures))
	}
	if d.raw != nil || d.rawDropped > 0 {
		body = fmt.Appendf(body, `,"events_dropped":%d,"events":[%s]`, d.rawDropped, elements(d.raw))
	}
	o.add(&Report{Body: append(body, '}'), Events: d.events, rows: d.rows})
	w.draft = draft{}
}
