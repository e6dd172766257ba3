package evaluation

type set[T comparable] map[T]struct{}

func setOf[T comparable](elements []T) set[T] {
	if len(elements) == 0 {
		return nil
	}
	s := make(set[T], len(elements))
	for _, element := range elements {
		s[element] = struct{}{}
	}
	return s
}

func (s set[T]) has(element T) bool {
	_, ok := s[element]
	return ok
}

// A unitSet is a list of units, such as the users of a target.
type unitSet set[string]

func unitSetOf(units []string) unitSet { return unitSet(setOf(units)) }

func (s unitSet) contains(e *Evaluator, v value) bool {
	return len(s) > 0 && e.compare(s, v) == holds
}

func (s unitSet) match(e *Evaluator, v value) verdict {
	switch v.kind {
	case kindString:
		return verdictOf(set[string](s).has(v.text))
	case kindNumber:
		integer, ok := Int64(v.number)
		return verdictOf(ok && set[string](s).has(e.digitsOf(integer)))
	default:
		return fails
	}
}
