package tests

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"unicode/utf16"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/files"
	"bandera.example/sdk/tests/internal/conformance"
)

func inUTF16(text string, order binary.AppendByteOrder) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return string(data)
}

func fileConfig(t *testing.T, text string) bandera.Config {
	path := filepath.Join(t.TempDir(), "flags.json")
	check(t, os.WriteFile(path, []byte(text), 0o600))
	return bandera.Config{FlagFile: path, ErrorLog: quiet}
}

func TestAFlagFileCanHaveAnyUnicodeEncoding(t *testing.T) {
	const text = "{\"values\":\r\n{\"f\": \"año 😀\"}}\r\n"
	for _, mark := range []string{"", "\uFEFF"} {
		for _, data := range []string{mark + text, inUTF16(mark+text, binary.LittleEndian), inUTF16(mark+text, binary.BigEndian)} {
			equal(t, start(t, fileConfig(t, data)).StringValue("f", ana, ""), "año 😀")
		}
	}
}

func TestABrokenFlagFileNamesTheCause(t *testing.T) {
	for text, cause := range map[string]string{
		"":                                  "not a JSON object",
		"values:\n  f: true":                "not a JSON object",
		"{\"values\": {\"f\": \"a\xf1o\"}}": "UTF-8",
		"{\n\"values\": {\"f\": true,}}":    "line 2",
		`{"values": {}} {}`:                 "more text follows",
		`{"values": {"f": tr`:               "EOF",
		`{"value": {}}`:                     `"value"`,
		`{"values": []}`:                    "values cannot be this array",
		`{"values": {"f": null}}`:           `"f" is null`,
		`{"flags": [{"key": "f", "status": "Active"}]}`:  "status must be",
		`{"flags": [{"key": "f", "on_variation": "a"}]}`: "lacks its on",
		`{"flags": [1]}`: "flags[0]",
		`{"flags": [{"key": "f"}, {"key": "f"}]}`: "twice",
		`{"flags": [{"key": "f", "enabled": 1}]}`: "enabled cannot be this number",
	} {
		_, err := bandera.New(fileConfig(t, text))
		mentions(t, err, cause)
	}
}

func TestAnExportCanHaveSeveralEnvironments(t *testing.T) {
	config := fileConfig(t, `{"exported": {}, "$schema": "s.json", "ignore": ["state"],
		"environment": "acme/production", "values": {"g": 1},
		"environments": [{"id": "acme/empty"}], "flags": [`+everybody+`,`+flag("f", `"environment": "acme/staging"`)+`]}`)
	equal(t, start(t, config).IsEnabled("f", ana), true)
	config.Environment = "acme/staging"
	equal(t, start(t, config).BoolValue("f", ana, true), false)
	config.Environment = "acme/empty"
	equal(t, start(t, config).BoolDetails("f", ana, true).ErrorCode, bandera.ErrFlagNotFound)
	config.Environment = "acme/other"
	_, err := bandera.New(config)
	mentions(t, err, "acme/other")
}

func TestAPatternWithoutAProgramSaysHowToExport(t *testing.T) {
	client := start(t, fileConfig(t, `{"flags": [`+flag("f", rule(is("", "matches", `"a"`)))+`]}`))
	mentions(t, client.BoolDetails("f", ana, false).Err(), "--compiled")
}

func newCache(t testing.TB) (files.Cache, *evaluation.Ruleset) {
	ruleset, err := conformance.Load([]json.RawMessage{[]byte(everybody)}, []json.RawMessage{[]byte(`{"key": "s"}`)})
	check(t, err)
	return files.Cache{Path: filepath.Join(t.TempDir(), "cache.json"), Environment: "acme/production"}, ruleset
}

func TestACacheThatIsCutAnywhereIsReplaced(t *testing.T) {
	cache, ruleset := newCache(t)
	data := cache.Encode(ruleset, "1-01")
	equal(t, json.Valid(data), true)
	for size := 0; size < len(data); size++ {
		check(t, os.WriteFile(cache.Path, data[:size], 0o600))
		_, err := cache.Load()
		mentions(t, err, "damaged")
	}
	check(t, cache.Save(ruleset, "1-01"))
	content, err := cache.Load()
	equal(t, []any{content.Size(), content.EventID, err}, []any{2, "1-01", nil})
}

func TestAForeignFileIsNeverReplaced(t *testing.T) {
	cache, ruleset := newCache(t)
	for _, data := range [][]byte{
		files.Cache{Environment: "acme/staging"}.Encode(ruleset, ""),
		bytes.Replace(cache.Encode(ruleset, ""), []byte(":1,"), []byte(":2,"), 1),
		[]byte("{}"),
	} {
		check(t, os.WriteFile(cache.Path, data, 0o600))
		mentions(t, cache.Save(ruleset, ""), "left alone")
	}
	cache.Path = t.TempDir()
	mentions(t, cache.Save(ruleset, ""), "not a regular file")
}

func TestWritersOfOneCacheLeaveAWholeFile(t *testing.T) {
	cache, ruleset := newCache(t)
	var group sync.WaitGroup
	for _, id := range []string{"1", "22", "333", "4444"} {
		group.Add(1)
		go func(id string) {
			defer group.Done()
			saveError := cache.Save(ruleset, id)
			if _, err := cache.Load(); saveError != nil || err != nil {
				t.Error(saveError, err)
			}
		}(id)
	}
	group.Wait()
	entries, err := os.ReadDir(filepath.Dir(cache.Path))
	equal(t, []any{len(entries), err}, []any{1, nil})
}

func FuzzFlagFile(f *testing.F) {
	f.Add(`{"values": {"a": [1]}, "flags": [` + everybody + `], "segments": [{"key": "s"}]}`)
	f.Add(inUTF16("\uFEFF{\n]", binary.LittleEndian))
	f.Fuzz(func(t *testing.T, data string) {
		if text, err := files.DecodeText([]byte(data)); err == nil {
			_, _ = files.ParseFlags(text, "")
		}
	})
}

func FuzzCache(f *testing.F) {
	cache, ruleset := newCache(f)
	f.Add(cache.Encode(ruleset, "1-01"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if content, err := cache.Decode(data); err == nil {
			equal(t, []any{content.Size(), content.EventID}, []any{2, "1-01"})
		}
	})
}
