package evaluation

import (
	"sort"
	"unicode/utf8"
)

const (
	// A match costs one step for this product of bytes and instructions.
	workPerStep      = 4_096
	overlongTextCost = 1_001
)

// patterns is the operator matches. A pattern that the node could not compile is nil.
type patterns struct {
	textOptions
	programs []*program
}

// A program is a regular expression that the node has compiled to an automaton.
type program struct {
	code       []instruction
	isAnchored bool // Whether it can match only at the start.
}

type opcode uint8

const (
	opMatch opcode = iota
	opClass
	opSplit
	opAssert
)

type instruction struct {
	op          opcode
	assertion   assertions
	left, right int
	class       *class
}

// A class is a set of code points.
type class struct {
	ascii  [2]uint64
	ranges []rune // Sorted pairs of the first and the last.
}

// lacksProgram reports whether the clause has a pattern without a program.
func (d *clauseDocument) lacksProgram() bool {
	if d.Operator != "matches" {
		return false
	}
	for i, decoded := range d.Values {
		if _, isString := decoded.(string); isString && (i >= len(d.Programs) || d.Programs[i] == nil) {
			return true
		}
	}
	return false
}

func compilePatterns(d *clauseDocument) matcher {
	m := &patterns{textOptions: textOptions{isLenient: d.Lenient}}
	for i, decoded := range d.Values {
		if _, isString := decoded.(string); !isString {
			continue
		}
		var compiled *program
		if i < len(d.Programs) && d.Programs[i] != nil {
			compiled = compileProgram(d.Programs[i])
		}
		m.programs = append(m.programs, compiled)
	}
	if m.programs == nil {
		return nil
	}
	return m
}

func (m *patterns) match(e *Evaluator, v value) verdict {
	text, ok := m.read(e, v)
	if !ok {
		return undecided
	}
	isOverlong := len(text) > scannedBytesMax
	for _, program := range m.programs {
		if program == nil {
			e.abort(programMissing)
			return unknown
		}
		cost := overlongTextCost
		if !isOverlong {
			cost = 1 + len(text)*len(program.code)/workPerStep
		}
		if !e.spend(cost) {
			return unknown
		}
		if !isOverlong && e.threads.run(program, text) {
			return holds
		}
	}
	if isOverlong {
		return unknown
	}
	return fails
}

// compileProgram returns nil unless every instruction is known and leads to another.
func compileProgram(d *programDocument) *program {
	classes := make([]class, len(d.Classes))
	for i, ranges := range d.Classes {
		if len(ranges)%2 != 0 {
			return nil
		}
		classes[i].ranges = ranges
		for r := rune(0); r < utf8.RuneSelf; r++ {
			if classes[i].search(r) {
				classes[i].ascii[r/64] |= 1 << (r % 64)
			}
		}
	}
	code := make([]instruction, len(d.Code))
	for i, words := range d.Code {
		var ok bool
		if code[i], ok = compileInstruction(words, classes, len(code)); !ok {
			return nil
		}
	}
	if len(code) == 0 || code[len(code)-1].op == opClass || code[len(code)-1].op == opAssert {
		return nil
	}
	return &program{code, code[0].assertion == textStart}
}

func compileInstruction(words []any, classes []class, size int) (in instruction, ok bool) {
	index := func(word any, limit int) int {
		number, isNumber := word.(float64)
		if !isNumber || number < 0 || number >= float64(limit) {
			ok = false
			return 0
		}
		return int(number)
	}
	ok = true
	switch {
	case len(words) == 1 && words[0] == "match":
		in.op = opMatch
	case len(words) == 2 && words[0] == "class" && len(classes) > 0:
		in.op, in.class = opClass, &classes[index(words[1], len(classes))]
	case len(words) == 2 && words[0] == "jump", len(words) == 3 && words[0] == "split":
		in.op, in.left, in.right = opSplit, index(words[1], size), index(words[len(words)-1], size)
	case len(words) == 2 && words[0] == "assert":
		kind, _ := words[1].(string)
		in.op = opAssert
		in.assertion, ok = assertionsByName[kind]
	default:
		ok = false
	}
	return in, ok
}

func (c *class) has(r rune) bool {
	if r < utf8.RuneSelf {
		return c.ascii[r>>6&1]>>(r&63)&1 != 0
	}
	return c.search(r)
}

func (c *class) search(r rune) bool {
	i := 2 * sort.Search(len(c.ranges)/2, func(i int) bool { return c.ranges[2*i+1] >= r })
	return i < len(c.ranges) && c.ranges[i] <= r
}
