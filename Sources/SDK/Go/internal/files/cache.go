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
	"runtime"
	"sort"
	"strings"

	"bandera.example/sdk/internal/connection"
	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/jsonread"
)

const (
	cacheFormat    = "1"
	cacheMark      = `{"bandera_last_known_good":`
	cacheBytesMax  = 512 << 20
	headerBytesMax = 1_024
)

// cacheHeader also matches the start of a file that is damaged further on.
var cacheHeader = regexp.MustCompile(`^\{"bandera_last_known_good":(?:(\d+),(?:"environment":"([^"]*)")?)?`)

var errDamaged = errors.New("it is damaged, and will be replaced")

// A Cache is a last-known-good file, in the format of the SDK specification. Several processes can
// share it.
type Cache struct {
	Path        string
	Environment string
	// URLs are those that the client was given.
	URLs []string
}

// Content is what a client takes from a file.
type Content struct {
	evaluation.Update
	// EventID is the ID to resume from.
	EventID string
	// Nodes has the discovered URLs that the client can send its token to.
	Nodes []string
}

// Load returns the content of the file. Without a file, the error is fs.ErrNotExist.
func (c Cache) Load() (Content, error) {
	if err := c.checkOwner(); err != nil {
		return Content{}, err
	}
	data, err := readStart(c.Path, cacheBytesMax)
	if err != nil {
		return Content{}, err
	}
	content, err := c.Decode(data)
	if info, err := os.Stat(c.Path); err != nil || info.Mode()&0o077 != 0 && runtime.GOOS != "windows" {
		content.Nodes = nil // Somebody else can have written them.
	}
	return content, err
}

// Decode returns the content of a file, like Load.
func (c Cache) Decode(data []byte) (content Content, err error) {
	end := len(data) - len(lastLine(nil))
	if end < 0 || !bytes.Equal(data[end:], lastLine(data[:end])) {
		return Content{}, errDamaged
	}
	var revision uint64
	var urls, nodes []string
	var flags, segments []json.RawMessage
	r := jsonread.New(data)
	r.Object(func(name []byte) {
		switch string(name) {
		case "urls":
			urls = jsonread.List(r, (*jsonread.Reader).Text)
		case "nodes":
			nodes = jsonread.List(r, (*jsonread.Reader).Text)
		case "revision":
			revision = r.Uint(64)
		case "event_id":
			content.EventID = r.Text()
		case "flags":
			flags = jsonread.List(r, (*jsonread.Reader).Raw)
		case "segments":
			segments = jsonread.List(r, (*jsonread.Reader).Raw)
		}
	})
	if content.Update, err = evaluation.ParseUpdate(flags, segments); err != nil || r.Err() != nil {
		return Content{}, errDamaged
	}
	content.Revision, content.IsSnapshot, content.Nodes = revision, true, c.usableNodes(urls, nodes)
	return content, nil
}

// usableNodes returns the nodes of a client with the same URLs, but never http after https.
func (c Cache) usableNodes(urls, nodes []string) (usable []string) {
	if strings.Join(parseAll(urls), " ") != strings.Join(parseAll(c.URLs), " ") {
		return nil
	}
	needsTLS := false
	for _, url := range c.URLs {
		needsTLS = needsTLS || connection.IsSecure(url)
	}
	for _, url := range parseAll(nodes) {
		if !needsTLS || connection.IsSecure(url) {
			usable = append(usable, url)
		}
	}
	return usable
}

// Discovered returns the known URLs that were not configured, sorted.
func (c Cache) Discovered(known []string) []string {
	configured, nodes := map[string]bool{}, []string{}
	for _, url := range c.URLs {
		configured[url] = true
	}
	for _, url := range known {
		if !configured[url] {
			nodes = append(nodes, url)
		}
	}
	sort.Strings(nodes)
	return nodes
}

// parseAll returns the valid URLs, sorted and each once.
func parseAll(texts []string) []string {
	seen, urls := map[string]bool{}, []string{}
	for _, text := range texts {
		if url, err := connection.ParseURL(text); err == nil && !seen[url] {
			seen[url], urls = true, append(urls, url)
		}
	}
	sort.Strings(urls)
	return urls
}

// Encode returns the bytes of a file. known has all URLs that the client knows.
func (c Cache) Encode(ruleset *evaluation.Ruleset, id string, known ...string) []byte {
	var flags, segments [][]byte
	for _, flag := range ruleset.Flags() {
		flags = append(flags, flag.Source)
	}
	for _, segment := range ruleset.Segments() {
		segments = append(segments, segment.Source)
	}
	data := fmt.Appendf(nil, "%s%s,\"environment\":%q,\n", cacheMark, cacheFormat, c.Environment)
	data = fmt.Appendf(data, "\"urls\":%s,\"nodes\":%s,\n", quoted(parseAll(c.URLs)), quoted(c.Discovered(known)))
	data = fmt.Appendf(data, "\"revision\":%d,\"event_id\":%s,\n", ruleset.Revision, quoted(id))
	data = fmt.Appendf(data, "\"flags\":[%s],\n\"segments\":[%s],\n",
		bytes.Join(flags, []byte(",")), bytes.Join(segments, []byte(",")))
	return append(data, lastLine(data)...)
}

func quoted[T string | []string](value T) []byte {
	text, _ := json.Marshal(value) // Strings cannot fail.
	return text
}

func lastLine(body []byte) []byte {
	return fmt.Appendf(nil, "\"sha256\":\"%x\"}\n", sha256.Sum256(body))
}

// Save replaces the file atomically, unless it is foreign.
func (c Cache) Save(ruleset *evaluation.Ruleset, id string, known ...string) error {
	if err := c.checkOwner(); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	path, err := filepath.EvalSymlinks(c.Path)
	if err != nil {
		path = c.Path
	}
	return withoutPath(replace(path, c.Encode(ruleset, id, known...)))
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
		return errors.New("another program wrote it, so it is left alone")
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
