// Package files reads flags and tokens from files, and keeps the last-known-good file.
package files

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"unicode/utf16"
	"unicode/utf8"
)

var errIrregular = errors.New("it is not a regular file")

// readStart returns at most size bytes of a regular file. Opening a pipe could block forever.
func readStart(path string, size int64) ([]byte, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, withoutPath(err)
	}
	if !info.Mode().IsRegular() {
		return nil, errIrregular
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, withoutPath(err)
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(file, size))
	return data, withoutPath(err)
}

// withoutPath removes the path from an error: callers name it, unless it can be a misplaced token.
func withoutPath(err error) error {
	var pathError *fs.PathError
	if errors.As(err, &pathError) {
		return pathError.Err
	}
	return err
}

// ReadText returns a file of up to bytesMax bytes as UTF-8. Its errors do not have the path.
func ReadText(path string, bytesMax int) ([]byte, error) {
	data, err := readStart(path, int64(bytesMax)+1)
	if err != nil {
		return nil, err
	}
	if len(data) > bytesMax {
		return nil, fmt.Errorf("it has more than %d bytes", bytesMax)
	}
	return DecodeText(data)
}

// DecodeText converts UTF-8 or UTF-16, as editors and shells save it, to UTF-8 without a byte order
// mark.
func DecodeText(data []byte) ([]byte, error) {
	errEncoding := errors.New("it is not a text in UTF-8 or UTF-16")
	if order := byteOrder(data); order != nil {
		units := make([]uint16, len(data)/2)
		for i := range units {
			units[i] = order.Uint16(data[2*i:])
		}
		runes := utf16.Decode(units)
		for i, unit := range utf16.Encode(runes) {
			if unit != units[i] { // Half a surrogate pair was replaced.
				return nil, errEncoding
			}
		}
		data = []byte(string(runes))
	}
	if !utf8.Valid(data) || bytes.IndexByte(data, 0) >= 0 {
		return nil, errEncoding
	}
	return bytes.TrimPrefix(data, []byte("\uFEFF")), nil
}

// byteOrder recognizes UTF-16 that starts with a byte order mark or with ASCII, and is nil otherwise.
func byteOrder(data []byte) binary.ByteOrder {
	switch {
	case len(data) == 0 || len(data)%2 != 0:
		return nil
	case data[0] == 0xFF && data[1] == 0xFE, data[1] == 0:
		return binary.LittleEndian
	case data[0] == 0xFE && data[1] == 0xFF, data[0] == 0:
		return binary.BigEndian
	default:
		return nil
	}
}
