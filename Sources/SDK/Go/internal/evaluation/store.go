package evaluation

import (
	"bytes"
	"fmt"
	"sort"
	"strings"
)

// A name identifies a flag or a segment.
type name struct {
	key       string
	isSegment bool
}

// A Store turns updates into rulesets, and finds the flags that they affect. Except for a snapshot,
// the cost depends on the size of the update. The zero value is empty. A store is not safe for
// concurrent use, but its rulesets are.
type Store struct {
	ruleset         *Ruleset
	dependents      map[name]set[name]
	laterLevel      int
	uncompiled      int
	newlyUncompiled []name
}

// HasLaterLevel reports whether a flag or a segment needs a later evaluation level.
func (s *Store) HasLaterLevel() bool { return s.laterLevel > 0 }

// MissingPrograms reports whether any pattern lacks a program. The error names the flags and
// segments for which that has begun with the last update, if there are any.
func (s *Store) MissingPrograms() (bool, error) {
	return s.uncompiled > 0, missingPrograms(s.newlyUncompiled)
}

// CheckPrograms fails if a pattern of the update lacks a program.
func (u *Update) CheckPrograms() error {
	var names []name
	for key, flag := range u.Flags {
		if flag != nil && flag.lacksProgram {
			names = append(names, name{key: key})
		}
	}
	for key, segment := range u.Segments {
		if segment != nil && segment.lacksProgram {
			names = append(names, name{key, true})
		}
	}
	return missingPrograms(names)
}

func missingPrograms(names []name) error {
	const namesMax = 10
	if len(names) == 0 {
		return nil
	}
	texts, more := make([]string, len(names)), ""
	for i, n := range names {
		if texts[i] = "the flag '" + n.key + "'"; n.isSegment {
			texts[i] = "the segment '" + n.key + "'"
		}
	}
	if sort.Strings(texts); len(texts) > namesMax {
		texts, more = texts[:namesMax], " and more"
	}
	return fmt.Errorf("in %s%s, %s", strings.Join(texts, ", "), more, programMissing.Message)
}

// Apply returns the next ruleset, and the sorted keys of the flags whose results can have changed:
// directly, or through segments and prerequisites.
func (s *Store) Apply(update Update) (*Ruleset, []string) {
	if s.ruleset == nil {
		s.ruleset, s.dependents = new(Ruleset), map[name]set[name]{}
	}
	old := s.ruleset
	s.newlyUncompiled = nil
	flags := differences(&old.flags, update.Flags, update.IsSnapshot)
	segments := differences(&old.segments, update.Segments, update.IsSnapshot)
	s.ruleset = &Ruleset{Revision: update.Revision, flags: old.flags.with(flags), segments: old.segments.with(segments)}

	changed := make([]name, 0, len(flags)+len(segments))
	for key, flag := range flags {
		changed = append(changed, name{key: key})
		s.replace(name{key: key}, old.flags.get(key).definition(), flag.definition())
		if flag != nil && flag.Phase != nil {
			s.ruleset.measured = append(s.ruleset.measured, flag)
		}
	}
	for key, segment := range segments {
		changed = append(changed, name{key, true})
		s.replace(name{key, true}, old.segments.get(key).definition(), segment.definition())
	}
	for _, flag := range old.measured {
		if _, hasChanged := flags[flag.Key]; !hasChanged {
			s.ruleset.measured = append(s.ruleset.measured, flag)
		}
	}
	return s.ruleset, s.affectedFlags(changed)
}

// replace updates the indexes. Either definition can be nil.
func (s *Store) replace(n name, before, after *Definition) {
	if before != nil {
		for _, dependency := range before.dependencies {
			if delete(s.dependents[dependency], n); len(s.dependents[dependency]) == 0 {
				delete(s.dependents, dependency)
			}
		}
		if before.Level > Level {
			s.laterLevel--
		}
		if before.lacksProgram {
			s.uncompiled--
		}
	}
	if after != nil {
		for _, dependency := range after.dependencies {
			if s.dependents[dependency] == nil {
				s.dependents[dependency] = set[name]{}
			}
			s.dependents[dependency][n] = struct{}{}
		}
		if after.Level > Level {
			s.laterLevel++
		}
		if after.lacksProgram {
			s.uncompiled++
			if before == nil || !before.lacksProgram {
				s.newlyUncompiled = append(s.newlyUncompiled, n)
			}
		}
	}
}

func (s *Store) affectedFlags(queue []name) []string {
	var keys []string
	seen := setOf(queue)
	for i := 0; i < len(queue); i++ {
		if !queue[i].isSegment {
			keys = append(keys, queue[i].key)
		}
		for dependent := range s.dependents[queue[i]] {
			if !seen.has(dependent) {
				seen[dependent] = struct{}{}
				queue = append(queue, dependent)
			}
		}
	}
	sort.Strings(keys)
	return keys
}

// defined is a pointer to a flag or a segment.
type defined[V any] interface {
	*V
	definition() *Definition
}

func (f *Flag) definition() *Definition {
	if f == nil {
		return nil
	}
	return &f.Definition
}

func (s *Segment) definition() *Definition {
	if s == nil {
		return nil
	}
	return &s.Definition
}

// differences returns the changes that are not in effect yet, and the removals that a snapshot
// implies.
func differences[V any, P defined[V]](current *table[V], changes map[string]*V, isSnapshot bool) map[string]*V {
	result := make(map[string]*V, len(changes))
	for key, value := range changes {
		before, after := P(current.get(key)).definition(), P(value).definition()
		if before != after && (before == nil || after == nil || !bytes.Equal(before.Source, after.Source)) {
			result[key] = value
		}
	}
	if isSnapshot {
		for _, value := range current.values() {
			if key := P(value).definition().Key; changes[key] == nil {
				result[key] = nil
			}
		}
	}
	return result
}
