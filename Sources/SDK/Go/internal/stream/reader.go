// Package stream reads a node's server-sent events, and decides when they take effect.
package stream

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
)

// EventBytesMax is the size of the largest event.
const EventBytesMax = 64 << 20

// ErrMalformed is wrapped by all errors that the content of a stream causes.
var ErrMalformed = errors.New("malformed event")

func malformed(format string, arguments ...any) error {
	return fmt.Errorf("%w: %s", ErrMalformed, fmt.Sprintf(format, arguments...))
}

// An Event is a server-sent event.
type Event struct {
	Name string
	ID   string
	Data []byte
}

// A Reader splits a stream into events.
type Reader struct {
	// OnComment is called for each comment, unless it is nil. Its error ends the stream.
	OnComment func() error

	source   *bufio.Reader
	bytesMax int
}

// NewReader returns a reader that rejects events of more than bytesMax bytes.
func NewReader(source io.Reader, bytesMax int) *Reader {
	return &Reader{source: bufio.NewReader(source), bytesMax: bytesMax}
}

// Next returns the next event with data. It returns io.EOF only between events.
func (r *Reader) Next() (Event, error) {
	var event Event
	for {
		line, err := r.line(r.bytesMax - len(event.Data))
		if err == io.EOF && (len(line) > 0 || event.Data != nil) {
			err = io.ErrUnexpectedEOF
		}
		if err == nil && r.OnComment != nil && bytes.HasPrefix(line, []byte(":")) {
			err = r.OnComment()
		}
		if err != nil {
			return Event{}, err
		}
		if len(line) == 0 {
			if event.Data != nil {
				return event, nil
			}
			event = Event{}
		}
		field, value, _ := bytes.Cut(line, []byte(":"))
		value = bytes.TrimPrefix(value, []byte(" "))
		switch string(field) {
		case "event":
			event.Name = string(value)
		case "id":
			event.ID = string(value)
		case "data":
			if event.Data == nil {
				event.Data = line[len(line)-len(value):]
			} else {
				event.Data = append(append(event.Data, '\n'), value...)
			}
		}
	}
}

// line returns a new slice with the next line, without its end.
func (r *Reader) line(bytesMax int) ([]byte, error) {
	// Growing one slice would leave several times the size of a long line as garbage.
	var parts [][]byte
	for size := 0; ; {
		part, err := r.source.ReadSlice('\n')
		if size += len(part); size > bytesMax {
			return nil, malformed("it has more than %d bytes", r.bytesMax)
		}
		if err == bufio.ErrBufferFull {
			parts = append(parts, append([]byte(nil), part...))
			continue
		}
		line := bytes.Join(append(parts, part), nil)
		if err == nil {
			line = bytes.TrimSuffix(line[:len(line)-1], []byte("\r"))
		}
		return line, err
	}
}
