package usage

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"unicode/utf8"
)

var tableSeed = maphash.MakeSeed()

// A table is a hash map that copies its keys into one slice. Unlike a Go map, it needs no allocation
// for a new key once it has grown, and never keeps the caller's strings alive.
type table[V any] struct {
	slots []uint32 // The index of a row plus one, or 0. The length is a power of two.
	rows  []row[V]
	keys  []byte
}

type row[V any] struct {
	hash       uint32
	start, end uint32
	value      V
}

// A limit is the size at which a table is full.
type limit struct{ rows, keyBytes int }

func (t *table[V]) reaches(l limit) bool { return len(t.rows) >= l.rows || len(t.keys) >= l.keyBytes }

func (t *table[V]) key(index int) []byte { return t.keys[t.rows[index].start:t.rows[index].end] }

// find returns the index of a key's row, which it adds if necessary. It fails if there is no room.
func (t *table[V]) find(key []byte, l limit) (int, bool) {
	if 2*len(t.rows) >= len(t.slots) {
		t.grow()
	}
	hash, mask := uint32(maphash.Bytes(tableSeed, key)), uint32(len(t.slots)-1)
	slot := hash & mask
	for ; t.slots[slot] != 0; slot = (slot + 1) & mask {
		if index := int(t.slots[slot] - 1); t.rows[index].hash == hash && bytes.Equal(t.key(index), key) {
			return index, true
		}
	}
	if t.reaches(l) {
		return 0, false
	}
	t.rows = append(t.rows, row[V]{hash: hash, start: uint32(len(t.keys)), end: uint32(len(t.keys) + len(key))})
	t.keys = append(t.keys, key...)
	t.slots[slot] = uint32(len(t.rows))
	return len(t.rows) - 1, true
}

func (t *table[V]) grow() {
	size := 2 * len(t.slots)
	if size == 0 {
		size = 64
	}
	t.slots = make([]uint32, size)
	mask := uint32(size - 1)
	for index := range t.rows {
		slot := t.rows[index].hash & mask
		for t.slots[slot] != 0 {
			slot = (slot + 1) & mask
		}
		t.slots[slot] = uint32(index + 1)
	}
}

// reset empties the table, and keeps its memory.
func (t *table[V]) reset() {
	for i := range t.slots {
		t.slots[i] = 0
	}
	t.rows, t.keys = t.rows[:0], t.keys[:0]
}

// appendText adds a text to a key. One above the limit of reports becomes "(others)".
func appendText(key []byte, text string) []byte {
	if len(text) > textBytesMax {
		text = others
	}
	return append(append(key, byte(len(text)), byte(len(text)>>8)), text...)
}

// A keyReader takes a key apart.
type keyReader []byte

func (r *keyReader) text() string {
	end := 2 + binary.LittleEndian.Uint16(*r)
	text := string((*r)[2:end])
	*r = (*r)[end:]
	return text
}

// field returns "(others)" for a text that is not valid Unicode.
func (r *keyReader) field() string {
	if text := r.text(); utf8.ValidString(text) {
		return text
	}
	return others
}

func (r *keyReader) number() uint64 {
	number, size := binary.Uvarint(*r)
	*r = (*r)[size:]
	return number
}
