package evaluation

import (
	"math"
	"strconv"
	"strings"
	"unsafe"
)

// exactMax is the magnitude from which a float64 cannot hold every integer.
const exactMax = 1 << 53

type kind uint8

const (
	kindMissing kind = iota
	kindBoolean
	kindNumber
	kindString
	kindList
	kindObject
)

// A value is an attribute in the terms of JSON. It is valid until the next one is converted: its text
// can be borrowed from the evaluator, and a list is in the evaluator. That leaves four words, which
// is the most that the compiler keeps in registers.
type value struct {
	kind   kind
	text   string  // A string, or the text of a Boolean.
	number float64 // A number.
}

func stringValue(text string) value    { return value{kind: kindString, text: text} }
func numberValue(number float64) value { return value{kind: kindNumber, number: number} }
func booleanValue(b bool) value        { return value{kind: kindBoolean, text: strconv.FormatBool(b)} }

// literal converts a scalar that encoding/json has decoded.
func literal(decoded any) value {
	switch decoded := decoded.(type) {
	case string:
		return stringValue(decoded)
	case float64:
		return numberValue(decoded)
	case bool:
		return booleanValue(decoded)
	default:
		return value{}
	}
}

// borrow returns data as a string without a copy. The string is valid until data changes.
func borrow(data []byte) string {
	return *(*string)(unsafe.Pointer(&data))
}

// textOf returns the text of a string, a Boolean or a finite number.
func (e *Evaluator) textOf(v value) (string, bool) {
	if v.kind == kindNumber && isFinite(v.number) {
		return borrow(appendNumber(e.digits[:0], v.number)), true
	}
	return v.text, v.kind == kindString || v.kind == kindBoolean
}

// unitOf returns the text that a hashing uses.
func (e *Evaluator) unitOf(v value) (string, bool) {
	if v.kind == kindNumber && isWhole(v.number) && math.Abs(v.number) <= exactMax {
		return e.digitsOf(int64(v.number)), true
	}
	return v.text, v.kind == kindString && v.text != ""
}

func (e *Evaluator) digitsOf(integer int64) string {
	return borrow(strconv.AppendInt(e.digits[:0], integer, 10))
}

func appendNumber(text []byte, number float64) []byte {
	switch magnitude := math.Abs(number); {
	case magnitude < exactMax && isWhole(number):
		return strconv.AppendInt(text, int64(number), 10)
	case magnitude == exactMax:
		return strconv.AppendFloat(text, number, 'f', 1, 64)
	case magnitude >= 0.0001 && magnitude < exactMax:
		return strconv.AppendFloat(text, number, 'f', -1, 64)
	default:
		return strconv.AppendFloat(text, number, 'e', -1, 64)
	}
}

// numberOf returns a finite number or a long number.
func numberOf(v value) (float64, bool) {
	if v.kind == kindString && isLongInteger(v.text) {
		return parseDecimal(v.text)
	}
	return v.number, v.kind == kindNumber && isFinite(v.number)
}

// isLongInteger reports whether text is an integer of magnitude 2^53 or more, without a plus sign
// or leading zeros.
func isLongInteger(text string) bool {
	const smallest = "9007199254740992"
	digits := strings.TrimPrefix(text, "-")
	return len(digits) >= len(smallest) && digits[0] != '0' && isDigits(digits) &&
		(len(digits) > len(smallest) || digits >= smallest)
}

// parseDecimal reads a finite number of the form [+-]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][+-]?[0-9]+)?.
// strconv accepts more forms, and allocates its errors.
func parseDecimal(text string) (float64, bool) {
	whole, rest := cutDigits(trimSign(text))
	var fraction string
	if strings.HasPrefix(rest, ".") {
		fraction, rest = cutDigits(rest[1:])
	}
	hasExponent := rest != "" && (rest[0] == 'e' || rest[0] == 'E') && isDigits(trimSign(rest[1:]))
	if whole == "" && fraction == "" || rest != "" && !hasExponent {
		return 0, false
	}
	number, err := strconv.ParseFloat(text, 64)
	return number, err == nil
}

func trimSign(text string) string {
	if text != "" && (text[0] == '+' || text[0] == '-') {
		return text[1:]
	}
	return text
}

// cutDigits splits text after its leading digits.
func cutDigits(text string) (digits, rest string) {
	i := 0
	for i < len(text) && '0' <= text[i] && text[i] <= '9' {
		i++
	}
	return text[:i], text[i:]
}

func isDigits(text string) bool {
	digits, rest := cutDigits(text)
	return digits != "" && rest == ""
}

// parseDigits reads a number that consists of one to four digits.
func parseDigits(text string) (int, bool) {
	if len(text) > 4 || !isDigits(text) {
		return 0, false
	}
	number, _ := strconv.Atoi(text)
	return number, true
}

func isFinite(number float64) bool { return math.Abs(number) <= math.MaxFloat64 }
func isWhole(number float64) bool  { return number == math.Trunc(number) }

// Int64 returns a number as an integer, if it is whole and fits.
func Int64(number float64) (int64, bool) {
	if !isWhole(number) || number < -(1<<63) || number >= 1<<63 {
		return 0, false
	}
	return int64(number), true
}
