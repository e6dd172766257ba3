package evaluation

import (
	"encoding/json"
	"sort"
)

// A Ruleset is the flags and segments of an environment at one revision. It is immutable.
type Ruleset struct {
	Revision uint64

	flags    table[Flag]
	segments table[Segment]
	measured []*Flag
}

// Flag returns the flag with a key, or nil.
func (r *Ruleset) Flag(key string) *Flag { return r.flags.get(key) }

// Flags returns all flags, sorted by key.
func (r *Ruleset) Flags() []*Flag {
	flags := r.flags.values()
	sort.Slice(flags, func(i, j int) bool { return flags[i].Key < flags[j].Key })
	return flags
}

// Segments returns all segments, sorted by key.
func (r *Ruleset) Segments() []*Segment {
	segments := r.segments.values()
	sort.Slice(segments, func(i, j int) bool { return segments[i].Key < segments[j].Key })
	return segments
}

// Size returns the number of flags and segments.
func (r *Ruleset) Size() int { return r.flags.size + r.segments.size }

// Measured returns the flags that have a phase. The caller must not change the slice.
func (r *Ruleset) Measured() []*Flag { return r.measured }

// An Update is a set of changes that take effect together.
type Update struct {
	Revision uint64
	// IsSnapshot is whether the update replaces the whole ruleset.
	IsSnapshot bool
	// Flags and Segments have nil for a key that is gone.
	Flags    map[string]*Flag
	Segments map[string]*Segment
}

// ParseUpdate compiles flags and segments.
func ParseUpdate(flags, segments []json.RawMessage) (Update, error) {
	var update Update
	for _, source := range flags {
		flag, err := ParseFlag(source)
		if err != nil {
			return Update{}, err
		}
		update.SetFlag(flag.Key, flag)
	}
	for _, source := range segments {
		segment, err := ParseSegment(source)
		if err != nil {
			return Update{}, err
		}
		update.SetSegment(segment.Key, segment)
	}
	return update, nil
}

// SetFlag adds a flag to the update, or its removal if flag is nil.
func (u *Update) SetFlag(key string, flag *Flag) {
	if u.Flags == nil {
		u.Flags = map[string]*Flag{}
	}
	u.Flags[key] = flag
}

// SetSegment adds a segment to the update, or its removal if segment is nil.
func (u *Update) SetSegment(key string, segment *Segment) {
	if u.Segments == nil {
		u.Segments = map[string]*Segment{}
	}
	u.Segments[key] = segment
}

// Size returns the number of flags and segments that the update sets or removes.
func (u *Update) Size() int { return len(u.Flags) + len(u.Segments) }
