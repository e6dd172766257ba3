package evaluation

import (
	"crypto/sha1"
	"encoding/binary"
	"math"
	"math/bits"
	"strconv"
	"unicode/utf16"
)

const buckets = 100_000

// A bucketing gives a context a bucket.
type bucketing struct {
	attribute reference
	hashing   hashing
}

// A hashing gives a unit a bucket.
type hashing struct {
	position       algorithm // Nil if the algorithm is unknown.
	prefix, suffix string
	seed           uint32
	positions      uint64
}

// An algorithm returns a unit's position, which is below h.positions.
type algorithm func(e *Evaluator, h *hashing, unit string) uint64

var algorithms = map[string]algorithm{
	"murmur3": func(e *Evaluator, h *hashing, unit string) uint64 {
		return h.scale(e.concatenate(h, unit))
	},
	"murmur3_modulo": func(e *Evaluator, h *hashing, unit string) uint64 {
		return uint64(murmur3(e.concatenate(h, unit), h.seed)) % h.positions
	},
	"murmur3_signed": func(e *Evaluator, h *hashing, unit string) uint64 {
		magnitude := int64(int32(murmur3(e.concatenate(h, unit), h.seed)))
		if magnitude < 0 {
			magnitude = -magnitude
		}
		if magnitude >= math.MaxInt32 {
			return h.positions - 1
		}
		return uint64(magnitude) * h.positions / math.MaxInt32
	},
	"murmur3_cbor": func(e *Evaluator, h *hashing, unit string) uint64 {
		e.buffer = appendCBORText(e.buffer[:0], h.prefix, unit, h.suffix)
		return h.scale(e.buffer)
	},
	"murmur3_cbor_pair": func(e *Evaluator, h *hashing, unit string) uint64 {
		const arrayOfTwo = 0x82
		e.buffer = appendCBORText(append(e.buffer[:0], arrayOfTwo), h.prefix)
		e.buffer = appendCBORText(e.buffer, unit, h.suffix)
		return h.scale(e.buffer)
	},
	"sha1": func(e *Evaluator, h *hashing, unit string) uint64 {
		sum := sha1.Sum(e.concatenate(h, unit))
		// The 60 bits stay at the top, so the upper half of the product is the quotient.
		position, _ := bits.Mul64(binary.BigEndian.Uint64(sum[:])&^0xF, h.positions)
		return position
	},
	"fnv1a": func(e *Evaluator, h *hashing, unit string) uint64 {
		return fnv1a(e.concatenate(h, unit)) % h.positions
	},
	"fnv1a_twice": func(e *Evaluator, h *hashing, unit string) uint64 {
		e.buffer = strconv.AppendUint(e.buffer[:0], fnv1a(e.concatenate(h, unit)), 10)
		return fnv1a(e.buffer) % h.positions
	},
}

// compileBucketing uses Bandera's own hashing with prefix unless the document has another.
func compileBucketing(attribute string, d hashingDocument, prefix string) bucketing {
	own := hashingDocument{Algorithm: "murmur3", Prefix: prefix}
	return bucketing{parseReference(attribute), compileHashing(or(d, own))}
}

func compileHashing(d hashingDocument) hashing {
	if d.Positions > buckets {
		return hashing{}
	}
	return hashing{algorithms[d.Algorithm], d.Prefix, d.Suffix, d.Seed, or(d.Positions, buckets)}
}

func (b *bucketing) bucket(e *Evaluator) (uint32, bool) {
	unit, ok := e.unitOf(e.lookUp(&b.attribute))
	if !ok || b.hashing.position == nil {
		return 0, false
	}
	return b.hashing.bucket(e, unit), true
}

func (h *hashing) bucket(e *Evaluator, unit string) uint32 {
	position := h.position(e, h, unit)
	if h.positions != buckets { // Saves a division.
		position = position * buckets / h.positions
	}
	return uint32(position)
}

func (h *hashing) scale(data []byte) uint64 {
	return uint64(murmur3(data, h.seed)) * h.positions >> 32
}

func (e *Evaluator) concatenate(h *hashing, unit string) []byte {
	e.buffer = append(append(append(e.buffer[:0], h.prefix...), unit...), h.suffix...)
	return e.buffer
}

// appendCBORText appends parts as one text string with the shortest header (RFC 8949).
func appendCBORText(data []byte, parts ...string) []byte {
	size := 0
	for _, part := range parts {
		size += len(part)
	}
	switch {
	case size < 24:
		data = append(data, 0x60+byte(size))
	case size <= math.MaxUint8:
		data = append(data, 0x78, byte(size))
	case size <= math.MaxUint16:
		data = binary.BigEndian.AppendUint16(append(data, 0x79), uint16(size))
	default:
		data = binary.BigEndian.AppendUint32(append(data, 0x7A), uint32(size))
	}
	for _, part := range parts {
		data = append(data, part...)
	}
	return data
}

// murmur3 is MurmurHash3 x86_32.
func murmur3(data []byte, seed uint32) uint32 {
	scramble := func(k uint32) uint32 { return bits.RotateLeft32(k*0xCC9E2D51, 15) * 0x1B873593 }
	hash, size := seed, uint32(len(data))
	for ; len(data) >= 4; data = data[4:] {
		hash = bits.RotateLeft32(hash^scramble(binary.LittleEndian.Uint32(data)), 13)*5 + 0xE6546B64
	}
	var tail uint32
	for i := len(data) - 1; i >= 0; i-- {
		tail = tail<<8 | uint32(data[i])
	}
	hash ^= scramble(tail) ^ size
	hash = (hash ^ hash>>16) * 0x85EBCA6B
	hash = (hash ^ hash>>13) * 0xC2B2AE35
	return hash ^ hash>>16
}

// fnv1a is 32-bit FNV-1a with each UTF-16 code unit of a UTF-8 text as one step.
func fnv1a(text []byte) uint64 {
	const prime = 16_777_619
	hash := uint32(2_166_136_261)
	for _, r := range borrow(text) {
		if r > math.MaxUint16 {
			var high rune
			high, r = utf16.EncodeRune(r)
			hash = (hash ^ uint32(high)) * prime
		}
		hash = (hash ^ uint32(r)) * prime
	}
	return uint64(hash)
}
