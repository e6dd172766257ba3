package evaluation

import "unicode/utf8"

// assertions is a set of facts about a position in a text.
type assertions uint8

const (
	textStart assertions = 1 << iota
	textEnd
	lastLineEnd
	lineStart
	lineEnd
	wordBoundary
	notWordBoundary
)

var assertionsByName = map[string]assertions{
	"text_start":        textStart,
	"text_end":          textEnd,
	"last_line_end":     lastLineEnd,
	"line_start":        lineStart,
	"line_end":          lineEnd,
	"word_boundary":     wordBoundary,
	"not_word_boundary": notWordBoundary,
}

// threads is the reusable memory of Thompson's algorithm.
type threads struct {
	current, next []int
	visited       []uint64 // The round in which each instruction was last visited.
	round         uint64
}

// run reports whether a program matches anywhere in text. It visits each instruction at most once
// per position.
func (t *threads) run(p *program, text string) bool {
	if len(t.visited) < len(p.code) {
		t.visited = make([]uint64, len(p.code))
	}
	t.next = t.next[:0]
	for position := 0; ; {
		t.current, t.next = t.next, t.current[:0]
		if position == 0 || !p.isAnchored {
			t.current = append(t.current, 0)
		}
		r, size := utf8.DecodeRuneInString(text[position:])
		if t.step(p.code, text, position, r) {
			return true
		}
		if size == 0 || p.isAnchored && len(t.next) == 0 {
			return false
		}
		position += size
	}
}

// step runs the current threads until they have consumed r, and reports whether one has matched.
func (t *threads) step(code []instruction, text string, position int, r rune) bool {
	t.round++
	for i := 0; i < len(t.current); i++ {
		for pc := t.current[i]; t.visited[pc] != t.round; {
			t.visited[pc] = t.round
			switch in := &code[pc]; in.op {
			case opMatch:
				return true
			case opClass:
				if in.class.has(r) {
					t.next = append(t.next, pc+1)
				}
			case opSplit:
				t.current, pc = append(t.current, in.right), in.left
			case opAssert:
				if assertionsAt(text, position)&in.assertion != 0 {
					pc++
				}
			}
		}
	}
	return false
}

func assertionsAt(text string, position int) (facts assertions) {
	var before, after byte
	if position == 0 {
		facts |= textStart | lineStart
	} else {
		before = text[position-1]
	}
	if position == len(text) {
		facts |= textEnd | lastLineEnd | lineEnd
	} else if after = text[position]; before == '\n' {
		facts |= lineStart
	}
	if after == '\n' {
		facts |= lineEnd
		if position == len(text)-1 {
			facts |= lastLineEnd
		}
	}
	if isWord(before) != isWord(after) {
		return facts | wordBoundary
	}
	return facts | notWordBoundary
}

func isWord(b byte) bool { return b == '_' || isAlphanumeric(rune(b)) }
