// Package jsonread reads JSON in one pass, without reflection. With encoding/json, a snapshot takes
// three times as long, and names would match in any case.
package jsonread

import (
	"encoding/json"
	"fmt"
	"strconv"
)

// A Reader consumes one value in each call. Null reads as the zero value. So does a value of another
// type, which is remembered as a mismatch. After a syntax error, all calls do nothing.
type Reader struct {
	data     []byte
	position int
	depth    int
	member   []byte // The last name, for messages.

	syntax, mismatch error
}

// New returns a reader of valid UTF-8.
func New(data []byte) *Reader { return &Reader{data: data} }

// Finish checks that the text has ended, and returns the first syntax error and the first mismatch.
func (r *Reader) Finish() (syntax, mismatch error) {
	if r.peek(); r.position < len(r.data) {
		r.fail()
	}
	return r.syntax, r.mismatch
}

// Err is like Finish, for callers to whom both errors are the same.
func (r *Reader) Err() error {
	if syntax, _ := r.Finish(); syntax != nil {
		return syntax
	}
	return r.mismatch
}

// Object calls read for each member. A member that read does not consume is skipped.
func (r *Reader) Object(read func(name []byte)) {
	if !r.expect('{') {
		return
	}
	for more := r.open('}'); more; more = r.next('}') {
		name := r.scanString()
		if !r.skipByte(':') {
			r.fail()
			return
		}
		r.peek()
		start := r.position
		r.member = name
		if read(name); r.position == start {
			r.skip()
		}
	}
}

// List returns the elements of an array. Read must consume one value.
func List[T any](r *Reader, read func(*Reader) T) []T {
	var elements []T
	if r.expect('[') {
		for more := r.open(']'); more; more = r.next(']') {
			elements = append(elements, read(r))
		}
	}
	return elements
}

// IsNull consumes the next value if it is null.
func (r *Reader) IsNull() bool { return r.peek() == 'n' && r.scanWord("null") }

// Text reads a string.
func (r *Reader) Text() string {
	if !r.expect('"') {
		return ""
	}
	return string(r.scanString())
}

// Texts reads an array of strings.
func (r *Reader) Texts() []string { return List(r, (*Reader).Text) }

// Bool reads a Boolean.
func (r *Reader) Bool() bool {
	if r.peek() == 'f' {
		r.scanWord("false")
		return false
	}
	return r.expect('t') && r.scanWord("true")
}

// Float reads a finite number.
func (r *Reader) Float() float64 {
	number, err := strconv.ParseFloat(string(r.number()), 64)
	if err != nil {
		r.misfit("number")
	}
	return number
}

// Uint reads a whole number that fits into so many bits.
func (r *Reader) Uint(bits int) uint64 {
	number, err := strconv.ParseUint(string(r.number()), 10, bits)
	if err != nil {
		r.misfit("number")
		return 0
	}
	return number
}

// Any reads a value into the types of [json.Unmarshal].
func (r *Reader) Any() any {
	switch r.peek() {
	case '{':
		object := map[string]any{}
		r.Object(func(name []byte) { object[string(name)] = r.Any() })
		return object
	case '[':
		return append([]any{}, List(r, (*Reader).Any)...)
	case '"':
		return r.Text()
	case 't', 'f':
		return r.Bool()
	case 'n':
		r.skip()
		return nil
	default:
		return r.Float()
	}
}

// Raw returns a copy of the text of a value.
func (r *Reader) Raw() json.RawMessage {
	r.peek()
	start := r.position
	r.skip()
	return append([]byte(nil), r.data[start:r.position]...)
}

func (r *Reader) number() []byte {
	if first := r.peek(); first != '-' && !isDigit(first) {
		r.reject()
		return []byte("0")
	}
	return r.scanNumber()
}

// expect reports whether the next value starts with first. Otherwise it consumes the value.
func (r *Reader) expect(first byte) bool {
	if r.peek() != first {
		r.reject()
		return false
	}
	return true
}

var typeNames = map[byte]string{'{': "object", '[': "array", '"': "string", 't': "Boolean", 'f': "Boolean"}

// reject consumes a value that the caller cannot use.
func (r *Reader) reject() {
	if first := r.peek(); typeNames[first] != "" {
		r.misfit(typeNames[first])
	} else if first != 'n' {
		r.misfit("number")
	}
	r.skip()
}

func (r *Reader) misfit(found string) {
	if r.mismatch == nil && r.member == nil {
		r.mismatch = fmt.Errorf("it cannot be this %s", found)
	} else if r.mismatch == nil {
		r.mismatch = fmt.Errorf("%.64s cannot be this %s", r.member, found)
	}
}
