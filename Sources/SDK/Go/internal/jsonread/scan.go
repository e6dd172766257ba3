package jsonread

import (
	"bytes"
	"encoding/json"
	"fmt"
)

const depthMax = 1_000

// fail records a syntax error, and moves to the end.
func (r *Reader) fail() {
	if r.syntax == nil {
		r.syntax = fmt.Errorf("invalid JSON at byte %d", r.position)
	}
	r.position = len(r.data)
}

// peek skips white space, and returns the next byte, or 0 at the end.
func (r *Reader) peek() byte {
	for ; r.position < len(r.data); r.position++ {
		if b := r.data[r.position]; b != ' ' && b != '\n' && b != '\r' && b != '\t' {
			return b
		}
	}
	return 0
}

func (r *Reader) skipByte(b byte) bool {
	if r.peek() != b {
		return false
	}
	r.position++
	return true
}

// skip consumes a value, and checks its syntax.
func (r *Reader) skip() {
	switch r.peek() {
	case '{':
		r.Object(func([]byte) {})
	case '[':
		for more := r.open(']'); more; more = r.next(']') {
			r.skip()
		}
	case '"':
		r.scanString()
	case 't':
		r.scanWord("true")
	case 'f':
		r.scanWord("false")
	case 'n':
		r.scanWord("null")
	default:
		r.scanNumber()
	}
}

// open consumes the start of an object or an array, and reports whether it has an element.
func (r *Reader) open(end byte) bool {
	if r.position++; r.skipByte(end) {
		return false
	}
	if r.depth++; r.depth > depthMax {
		r.fail()
	}
	return r.syntax == nil
}

// next consumes what follows an element, and reports whether there is another.
func (r *Reader) next(end byte) bool {
	if r.skipByte(',') {
		return true
	}
	if r.depth--; !r.skipByte(end) {
		r.fail()
	}
	return false
}

func (r *Reader) scanWord(word string) bool {
	if !bytes.HasPrefix(r.data[r.position:], []byte(word)) {
		r.fail()
		return false
	}
	r.position += len(word)
	return true
}

// scanString returns the content of a string. Without escapes, it is a part of the text.
func (r *Reader) scanString() []byte {
	if r.peek() != '"' {
		r.fail()
		return nil
	}
	rest, hasEscapes := r.data[r.position:], false
	for i := 1; i < len(rest) && rest[i] >= ' '; i++ {
		switch rest[i] {
		case '\\':
			i, hasEscapes = i+1, true
		case '"':
			r.position += i + 1
			if hasEscapes {
				return r.unescape(rest[:i+1])
			}
			return rest[1:i]
		}
	}
	r.fail()
	return nil
}

func (r *Reader) unescape(quoted []byte) []byte {
	var text string
	if json.Unmarshal(quoted, &text) != nil {
		r.fail()
	}
	return []byte(text)
}

func (r *Reader) scanNumber() []byte {
	start := r.position
	r.scanOneOf('-', '-')
	isValid := r.scanOneOf('0', '0') || r.scanDigits()
	if r.scanOneOf('.', '.') {
		isValid = isValid && r.scanDigits()
	}
	if r.scanOneOf('e', 'E') {
		r.scanOneOf('+', '-')
		isValid = isValid && r.scanDigits()
	}
	if !isValid {
		r.fail()
		return nil
	}
	return r.data[start:r.position]
}

func (r *Reader) scanOneOf(a, b byte) bool {
	if r.position == len(r.data) || r.data[r.position] != a && r.data[r.position] != b {
		return false
	}
	r.position++
	return true
}

func (r *Reader) scanDigits() bool {
	start := r.position
	for r.position < len(r.data) && isDigit(r.data[r.position]) {
		r.position++
	}
	return r.position > start
}

func isDigit(b byte) bool { return '0' <= b && b <= '9' }
