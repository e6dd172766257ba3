package usage

import (
	"strings"
	"unicode/utf8"
)

const (
	nameBytesMax   = 128
	failureRowsMax = 200
	// Each of OpenFeature's eight error codes can need a row for "(others)".
	namedFailuresMax = failureRowsMax - 8
)

// Name returns the first 128 bytes of a text as valid UTF-8, without splitting a character.
func Name(text string) string {
	if text = strings.ToValidUTF8(text, "\uFFFD"); len(text) <= nameBytesMax {
		return text
	}
	end := nameBytesMax
	for !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end]
}

type failure struct {
	Flag string `json:"flag"`
	Code string `json:"code"`
}

type failureRow struct {
	failure
	Count uint64 `json:"count"`
}

// failures counts failed evaluations by flag and code, in at most failureRowsMax rows.
type failures map[failure]*failureRow

func (f *failures) add(key failure, count uint64) {
	if (*f)[key] == nil && len(*f) >= namedFailuresMax {
		key.Flag = others
	}
	if row := (*f)[key]; row != nil {
		row.Count += count
		return
	}
	if *f == nil {
		*f = failures{}
	}
	key.Flag = strings.Clone(key.Flag)
	(*f)[key] = &failureRow{key, count}
}

// CountFailure counts a failed evaluation. The flag is a result of Name.
func (b *Buffer) CountFailure(flag, code string) { b.failures.add(failure{flag, code}, 1) }
