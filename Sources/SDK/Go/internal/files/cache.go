package files

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/jsonread"
)

const (
	cacheFormat    = "1"
	cacheMark      = `{"bandera_go_cache":`
	cacheBytesMax  = 512 << 20
	headerBytesMax = 1_024
)

// cacheHeader also matches the start of a file that is damaged further on.
var cacheHeader = regexp.MustCompile(`^\{\s*"bandera_go_cache":(?:\s*(\d+),(?:\s*"environment":\s*"([^"]*)")?)?`)

var errDamaged = errors.New("it is damaged, and will be replaced")

// A Cache is a last-known-good file. Several processes can share it.
type Cache struct {
	Path        string
	Environment string
}

// Load returns the saved snapshot, and the ID to resume from. Without a file, the error is
// fs.ErrNotExist.
func (c Cache) Load() (update evaluation.Update, id string, err error) {
	if err := c.checkOwner(); err != nil {
		return update, "", err
	}
	data, err := readStart(c.Path, cacheBytesMax)
	if err != nil {
		return update, "", err
	}
	return c.Decode(data)
}

// Decode returns the content of a file, like Load.
func (c Cache) Decode(data []byte) (update evaluation.Update, id string, err error) {
	// The header has a fixed size, so only the content needs to be parsed.
	start, end := len(c.header(nil)), len(data)-len("}\n")
	if start > end || !bytes.Equal(data[:start], c.header(data[start:end])) {
		return update, "", errDamaged
	}
	var revision uint64
	var flags, segments []json.RawMessage
	r := jsonread.New(data[start:end])
	r.Object(func(name []byte) {
		switch string(name) {
		case "revision":
			revision = r.Uint(64)
		case "last_event_id":
			id = r.Text()
		case "flags":
			flags = jsonread.List(r, (*jsonread.Reader).Raw)
		case "segments":
			segments = jsonread.List(r, (*jsonread.Reader).Raw)
		}
	})
	if update, err = evaluation.ParseUpdate(flags, segments); err != nil || r.Err() != nil {
		return update, "", errDamaged
	}
	update.Revision, update.IsSnapshot = revision, true
	return update, id, nil
}

// Encode returns the bytes of a file.
func (c Cache) Encode(ruleset *evaluation.Ruleset, id string) []byte {
	var flags, segments [][]byte
	for _, flag := range ruleset.Flags() {
		flags = append(flags, flag.Source)
	}
	for _, segment := range ruleset.Segments() {
		segments = append(segments, segment.Source)
	}
	quotedID, _ := json.Marshal(id) // A string cannot fail.
	content := fmt.Appendf(nil, `{"revision":%d,"last_event_id":%s,"flags":[%s],"segments":[%s]}`,
		ruleset.Revision, quotedID, bytes.Join(flags, []byte(",")), bytes.Join(segments, []byte(",")))
	return bytes.Join([][]byte{c.header(content), content, []byte("}\n")}, nil)
}

func (c Cache) header(content []byte) []byte {
	return fmt.Appendf(nil, `%s%s,"environment":%q,"sha256":"%x","ruleset":`,
		cacheMark, cacheFormat, c.Environment, sha256.Sum256(content))
}

// Save replaces the file atomically, unless it is foreign.
func (c Cache) Save(ruleset *evaluation.Ruleset, id string) error {
	if err := c.checkOwner(); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	path, err := filepath.EvalSymlinks(c.Path)
	if err != nil {
		path = c.Path
	}
	return withoutPath(replace(path, c.Encode(ruleset, id)))
}

// checkOwner fails unless the file is this cache, or what a crash has left of it.
func (c Cache) checkOwner() error {
	start, err := readStart(c.Path, headerBytesMax)
	if err != nil {
		return err
	}
	if bytes.HasPrefix([]byte(cacheMark), bytes.TrimRight(start, "\x00")) {
		return nil
	}
	switch header := cacheHeader.FindSubmatch(start); {
	case header == nil:
		return errors.New("the Go SDK did not write it, so it is left alone")
	case header[1] != nil && string(header[1]) != cacheFormat:
		return fmt.Errorf("it has the format %s, and is left alone", header[1])
	case header[2] != nil && string(header[2]) != c.Environment:
		return fmt.Errorf("it belongs to the environment %q, and is left alone", header[2])
	}
	return nil
}

// replace writes a file with the mode 0600, so that readers see the old or the new one.
func replace(path string, data []byte) error {
	draft, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if err != nil {
		return err
	}
	if _, err = draft.Write(data); err == nil {
		err = draft.Sync()
	}
	if closeError := draft.Close(); err == nil {
		err = closeError
	}
	if err == nil {
		err = os.Rename(draft.Name(), path)
	}
	if err != nil {
		os.Remove(draft.Name())
	}
	return err
}
