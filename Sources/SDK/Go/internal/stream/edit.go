package stream

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/jsonread"
)

// ErrUnusableEdit is wrapped by the errors of edits. A resumed stream would repeat the edit, so the
// client needs a snapshot.
var ErrUnusableEdit = malformed("cannot apply an edit")

func unusableEdit(cause error) error { return fmt.Errorf("%w: %v", ErrUnusableEdit, cause) }

// A segmentEdit is the content of the event segment_edit.
type segmentEdit struct {
	key                string
	base               uint64
	members            map[string]any // The segment after the edit, without its lists.
	included, excluded listEdit
}

type listEdit struct{ added, removed []string }

func decodeEdit(data []byte) (*segmentEdit, error) {
	e, hasBase := &segmentEdit{members: map[string]any{}}, false
	r := jsonread.New(data)
	r.Object(func(name []byte) {
		switch string(name) {
		case "base":
			if hasBase = !r.IsNull(); hasBase {
				e.base = r.Uint(64)
			}
		case "segment":
			r.Object(func(name []byte) {
				member, value := string(name), r.Raw()
				if e.members[member] = value; member == "key" {
					e.key = jsonread.New(value).Text()
				}
			})
		case "included":
			e.included = readListEdit(r)
		case "excluded":
			e.excluded = readListEdit(r)
		}
	})
	if err := r.Err(); err != nil {
		return nil, err
	}
	if e.key == "" || !hasBase {
		return nil, errors.New("it has no segment or no base")
	}
	return e, nil
}

func readListEdit(r *jsonread.Reader) (e listEdit) {
	r.Object(func(name []byte) {
		switch string(name) {
		case "added":
			e.added = r.Texts()
		case "removed":
			e.removed = r.Texts()
		}
	})
	return e
}

// apply returns the whole segment after the edit at a revision, or nil if the edit is a repeat. Base
// is the JSON of the segment before the edit, or nil.
func (e *segmentEdit) apply(base []byte, revision uint64) (*evaluation.Segment, error) {
	var baseRevision uint64
	var included, excluded []string
	r := jsonread.New(base)
	r.Object(func(name []byte) {
		switch string(name) {
		case "revision":
			baseRevision = r.Uint(64)
		case "included":
			included = r.Texts()
		case "excluded":
			excluded = r.Texts()
		}
	})
	if base != nil && baseRevision >= revision {
		return nil, nil
	}
	if r.Err() != nil || baseRevision != e.base {
		return nil, fmt.Errorf("revision %d of the segment %q is missing", e.base, e.key)
	}
	// Nodes sort members and omit empty lists. In another form, the next snapshot would count as a change.
	for name, list := range map[string][]string{"included": e.included.apply(included), "excluded": e.excluded.apply(excluded)} {
		if e.members[name] = list; len(list) == 0 {
			delete(e.members, name)
		}
	}
	var source bytes.Buffer
	encoder := json.NewEncoder(&source)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(e.members); err != nil {
		return nil, err
	}
	return evaluation.ParseSegment(bytes.TrimSpace(source.Bytes()))
}

// apply reuses the memory of list.
func (e listEdit) apply(list []string) []string {
	removed := make(map[string]bool, len(e.removed))
	for _, entry := range e.removed {
		removed[entry] = true
	}
	kept := list[:0]
	for _, entry := range list {
		if !removed[entry] {
			kept = append(kept, entry)
		}
	}
	return append(kept, e.added...)
}
