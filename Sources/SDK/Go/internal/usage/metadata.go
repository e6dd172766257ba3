package usage

import (
	"bytes"
	"encoding/json"
	"unicode/utf8"
)

const (
	metadataBytesMax = 4_096
	metadataDepthMax = 8
)

// EncodeMetadata returns metadata as JSON, or nil if a node would not keep it.
func EncodeMetadata(metadata map[string]any) []byte {
	if metadata == nil {
		return nil
	}
	defer func() { _ = recover() }() // A marshaler is the caller's code.
	var buffer bytes.Buffer
	encoder := json.NewEncoder(&buffer)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(metadata)
	text := bytes.TrimSpace(buffer.Bytes())
	if err != nil || len(text) > metadataBytesMax || isTooDeep(text) || !utf8.Valid(text) {
		return nil
	}
	return text
}

func isTooDeep(text []byte) bool {
	depth, isInString := 0, false
	for i := 0; i < len(text) && depth <= metadataDepthMax; i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == '"':
			isInString = !isInString
		case isInString:
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
	}
	return depth > metadataDepthMax
}
