package evaluation

import (
	"sort"
	"strings"
	"unicode/utf8"
)

// textOptions say how a clause reads the texts that it compares.
type textOptions struct {
	ignoresCase bool
	isLenient   bool
}

func (o textOptions) read(e *Evaluator, v value) (string, bool) {
	if o.isLenient {
		return e.textOf(v)
	}
	return v.text, v.kind == kindString
}

// fold borrows its result from the evaluator.
func (o textOptions) fold(e *Evaluator, text string) string {
	if !o.ignoresCase {
		return text
	}
	folded := e.buffer[:0]
	for _, r := range text {
		folded = utf8.AppendRune(folded, foldRune(r))
	}
	e.buffer = folded
	return borrow(folded)
}

// texts returns the values of a clause that are texts, folded.
func (o textOptions) texts(d *clauseDocument) []string {
	var e Evaluator
	return usable(d, func(v value) (string, bool) {
		text, ok := o.read(&e, v)
		return strings.Clone(o.fold(&e, text)), ok
	})
}

func foldRune(r rune) rune {
	if r < utf8.RuneSelf {
		if 'A' <= r && r <= 'Z' {
			r += 'a' - 'A'
		}
		return r
	}
	i := sort.Search(len(caseFolding), func(i int) bool { return caseFolding[i][1] >= r })
	if i < len(caseFolding) {
		first, step, delta := caseFolding[i][0], caseFolding[i][2], caseFolding[i][3]
		if r >= first && (r-first)%step == 0 {
			return r + delta
		}
	}
	return r
}

// equality is the operator in.
type equality struct {
	textOptions
	texts    set[string]
	numbers  set[float64]
	booleans set[string]
}

func compileEquality(d *clauseDocument) matcher {
	m := &equality{textOptions: textOptions{d.IgnoreCase, d.Lenient}}
	m.texts = setOf(m.textOptions.texts(d))
	if !d.Lenient {
		m.numbers = setOf(usable(d, func(v value) (float64, bool) { return v.number, v.kind == kindNumber }))
		m.booleans = setOf(usable(d, func(v value) (string, bool) { return v.text, v.kind == kindBoolean }))
	}
	if len(m.texts)+len(m.numbers)+len(m.booleans) == 0 {
		return nil
	}
	return m
}

func (m *equality) match(e *Evaluator, v value) verdict {
	text, isText := m.read(e, v)
	switch {
	case isText && m.texts.has(m.fold(e, text)):
		return holds
	case isText && m.numbers == nil:
		return fails
	case v.kind == kindBoolean:
		return verdictOf(m.booleans.has(v.text))
	}
	if number, ok := numberOf(v); ok || isText {
		return verdictOf(ok && m.numbers.has(number))
	}
	return undecided
}

// needles is one of the operators starts_with, ends_with and contains.
type needles struct {
	textOptions
	needles []string
	has     func(text, needle string) bool
	scans   bool // Whether the cost grows with the text.
}

func compileNeedles(d *clauseDocument, has func(text, needle string) bool, scans bool) matcher {
	options := textOptions{d.IgnoreCase, d.Lenient}
	if texts := options.texts(d); texts != nil {
		return &needles{options, texts, has, scans}
	}
	return nil
}

func (m *needles) match(e *Evaluator, v value) verdict {
	text, ok := m.read(e, v)
	if !ok {
		return undecided
	}
	if m.scans && len(text) > scannedBytesMax {
		return unknown
	}
	text = m.fold(e, text)
	for _, needle := range m.needles {
		if m.has(text, needle) {
			return holds
		}
	}
	return fails
}
