package stream

import (
	"encoding/json"
	"errors"
	"strings"
	"unicode/utf8"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/jsonread"
)

const idBytesMax = 1_024

// A Kind is a group of events that are handled alike.
type Kind uint8

// The kinds of messages.
const (
	Unknown Kind = iota
	Hello
	Heartbeat
	Snapshot
	Change
	Bookmark
	Resync
)

var kinds = map[string]Kind{
	"hello":           Hello,
	"heartbeat":       Heartbeat,
	"snapshot":        Snapshot,
	"change":          Change,
	"archive":         Change,
	"segment":         Change,
	"segment_edit":    Change,
	"segment_removed": Change,
	"bookmark":        Bookmark,
	"resync":          Resync,
}

// Status is the content of a hello. A heartbeat has only Time and IsStale.
type Status struct {
	Stream  string `json:"stream"`
	Node    uint64 `json:"node"`
	Region  string `json:"region"`
	Time    int64  `json:"time_ms"`
	IsStale bool   `json:"stale"`
	Expiry  int64  `json:"expires_ms"`
}

// A Message is an event whose flags and segments are compiled.
type Message struct {
	Kind   Kind
	Status Status

	id                        string
	size                      int
	environment               string
	update                    evaluation.Update
	edit                      *segmentEdit // The receiver adds its result to update.
	isFirst, isLast, isUrgent bool
}

// Decode returns the message of an event.
func Decode(event Event) (Message, error) {
	m := Message{Kind: kinds[event.Name], id: event.ID, size: len(event.Data)}
	var err error
	switch {
	case m.Kind == Unknown || m.Kind == Resync:
	case !utf8.Valid(event.Data):
		err = errors.New("it is not UTF-8")
	case len(event.ID) > idBytesMax || strings.IndexFunc(event.ID, isUnprintable) >= 0:
		err = errors.New("its ID does not fit into a header")
	case m.Kind == Hello || m.Kind == Heartbeat:
		err = json.Unmarshal(event.Data, &m.Status)
	default:
		err = m.decodeChange(event)
	}
	if err != nil && event.Name == "segment_edit" {
		return Message{}, unusableEdit(err)
	}
	if err != nil {
		return Message{}, malformed("%s: %v", event.Name, err)
	}
	return m, nil
}

func isUnprintable(r rune) bool { return r < ' ' || r > '~' }

func (m *Message) decodeChange(event Event) (err error) {
	var revision uint64
	var hasRevision bool
	var key string
	var flag, segment json.RawMessage
	var flags, segments []json.RawMessage
	r := jsonread.New(event.Data)
	r.Object(func(name []byte) {
		switch string(name) {
		case "revision":
			revision, hasRevision = r.Uint(64), true
		case "environment":
			m.environment = r.Text()
		case "first":
			m.isFirst = r.Bool()
		case "last":
			m.isLast = r.Bool()
		case "urgent":
			m.isUrgent = r.Bool()
		case "key":
			key = r.Text()
		case "flag":
			flag = r.Raw()
		case "segment":
			segment = r.Raw()
		case "flags":
			flags = jsonread.List(r, (*jsonread.Reader).Raw)
		case "segments":
			segments = jsonread.List(r, (*jsonread.Reader).Raw)
		}
	})
	if err := r.Err(); err != nil {
		return err
	}
	if !hasRevision {
		return errors.New("it has no revision")
	}
	switch event.Name {
	case "snapshot":
		m.update, err = evaluation.ParseUpdate(flags, segments)
	case "change":
		m.update, err = evaluation.ParseUpdate([]json.RawMessage{flag}, nil)
	case "segment":
		m.update, err = evaluation.ParseUpdate(nil, []json.RawMessage{segment})
	case "segment_edit":
		m.edit, err = decodeEdit(event.Data)
	case "archive":
		m.update.SetFlag(key, nil)
	case "segment_removed":
		m.update.SetSegment(key, nil)
	}
	m.update.Revision = revision
	return err
}
