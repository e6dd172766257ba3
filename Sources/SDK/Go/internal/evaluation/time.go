package evaluation

import (
	"math"
	"strings"
	"time"
)

// The first and the last millisecond of the years 0000 to 9999.
const (
	timeMin = -62_167_219_200_000
	timeMax = 253_402_300_799_999
)

// times is one of the operators before and after.
type times struct {
	relation relation
	bounds   []int64
}

func compileTimes(d *clauseDocument, r relation) matcher {
	if bounds := usable(d, timeOf); bounds != nil {
		return &times{r, bounds}
	}
	return nil
}

func (m *times) match(_ *Evaluator, v value) verdict {
	milliseconds, ok := timeOf(v)
	if !ok {
		return undecided
	}
	return anyBound(m.relation, milliseconds, m.bounds)
}

// timeOf returns milliseconds since 1970.
func timeOf(v value) (milliseconds int64, ok bool) {
	switch v.kind {
	case kindNumber:
		milliseconds, ok = Int64(math.Floor(v.number))
	case kindString:
		milliseconds, ok = parseTime(v.text)
	}
	return milliseconds, ok && timeMin <= milliseconds && milliseconds <= timeMax
}

// parseTime reads a date, or an RFC 3339 time. time.Parse accepts other forms, which also differ
// between versions of Go.
func parseTime(text string) (int64, bool) {
	s := timeScanner{rest: text}
	year := s.number("", 4, 9999)
	month := s.number("-", 2, 12)
	day := s.number("-", 2, 31)
	date := time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	if s.hasFailed || int(date.Month()) != month {
		return 0, false
	}
	if s.rest == "" {
		return date.UnixMilli(), true
	}
	seconds := s.number("Tt ", 2, 23)*3_600 + s.number(":", 2, 59)*60 + s.number(":", 2, 60)
	milliseconds := s.fraction()
	seconds -= s.offset()
	return date.UnixMilli() + int64(seconds*1_000+milliseconds), !s.hasFailed && s.rest == ""
}

type timeScanner struct {
	rest      string
	hasFailed bool
}

// skip consumes one of the characters, if the text continues with it.
func (s *timeScanner) skip(characters string) bool {
	if s.rest == "" || strings.IndexByte(characters, s.rest[0]) < 0 {
		return false
	}
	s.rest = s.rest[1:]
	return true
}

// number consumes one of the separators, if there are any, and a number of a fixed width.
func (s *timeScanner) number(separators string, width, limit int) int {
	if separators != "" && !s.skip(separators) || len(s.rest) < width {
		s.hasFailed = true
		return 0
	}
	number, ok := parseDigits(s.rest[:width])
	s.rest, s.hasFailed = s.rest[width:], s.hasFailed || !ok || number > limit
	return number
}

// fraction consumes the optional fraction of a second, and returns its milliseconds.
func (s *timeScanner) fraction() (milliseconds int) {
	if !s.skip(".") {
		return 0
	}
	var digits string
	digits, s.rest = cutDigits(s.rest)
	s.hasFailed = s.hasFailed || digits == ""
	for i, scale := 0, 100; i < len(digits) && scale > 0; i, scale = i+1, scale/10 {
		milliseconds += int(digits[i]-'0') * scale
	}
	return milliseconds
}

// offset consumes the offset from UTC, and returns its seconds.
func (s *timeScanner) offset() int {
	if s.skip("Zz") {
		return 0
	}
	sign := 1
	if strings.HasPrefix(s.rest, "-") {
		sign = -1
	}
	return sign * (s.number("+-", 2, 23)*3_600 + s.number(":", 2, 59)*60)
}
