package files

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"bandera.example/sdk/internal/evaluation"
)

// FlagFileBytesMax is the size of the largest file of flags.
const FlagFileBytesMax = 64 << 20

// flagFile has all members of an export, so that a misspelled one is an error.
type flagFile struct {
	Environment  string            `json:"environment"`
	Flags        []json.RawMessage `json:"flags"`
	Segments     []json.RawMessage `json:"segments"`
	Values       map[string]any    `json:"values"`
	Environments []map[string]any  `json:"environments"`

	Schema json.RawMessage `json:"$schema"`

	Exported, Organization, Organizations, Plans, Companies, Ignore json.RawMessage
}

// ParseFlags returns the snapshot in a file of flags. Of an export with several environments, it
// takes the given one, or else the file's own.
func ParseFlags(text []byte, environment string) (evaluation.Update, error) {
	var none evaluation.Update
	file, err := decodeFlagFile(text)
	if err != nil {
		return none, err
	}
	if environment == "" {
		environment = file.Environment
	}
	flags, err := file.selectDefinitions(file.Flags, "flag", environment)
	if err != nil {
		return none, err
	}
	segments, err := file.selectDefinitions(file.Segments, "segment", environment)
	if err != nil {
		return none, err
	}
	if len(flags) == 0 && len(file.Flags) > 0 && !file.lists(environment) {
		return none, fmt.Errorf("it has no flags of the environment %q", environment)
	}
	for key, value := range file.Values {
		source, _ := json.Marshal(Constant(key, value)) // The value came from JSON.
		flags = append(flags, source)
	}
	update, err := evaluation.ParseUpdate(flags, segments)
	for _, flag := range update.Flags {
		if err := flag.Check(); err != nil {
			return none, err
		}
	}
	update.IsSnapshot = true
	return update, err
}

// Constant returns the definition of a flag that gives everybody one value.
func Constant(key string, value any) map[string]any {
	variations := []any{map[string]any{"name": "value", "value": value}}
	return map[string]any{"key": key, "enabled": true, "status": "active", "variations": variations}
}

func decodeFlagFile(text []byte) (*flagFile, error) {
	if !bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) {
		return nil, errors.New("it is not a JSON object, such as the output of 'bandera export -o json --compiled'")
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	var file flagFile
	var syntax *json.SyntaxError
	var mismatch *json.UnmarshalTypeError
	line := func(offset int64) int { return 1 + bytes.Count(text[:offset], []byte("\n")) }
	switch err := decoder.Decode(&file); {
	case errors.As(err, &syntax):
		return nil, fmt.Errorf("line %d: %w", line(syntax.Offset-1), err)
	case errors.As(err, &mismatch):
		return nil, fmt.Errorf("%s cannot be this %s", mismatch.Field, mismatch.Value)
	case err != nil:
		return nil, err
	case len(bytes.TrimSpace(text[decoder.InputOffset():])) > 0:
		return nil, fmt.Errorf("the JSON object ends in line %d, but more text follows", line(decoder.InputOffset()))
	}
	return &file, nil
}

// lists reports whether the file is the export of an organization with this environment.
func (f *flagFile) lists(environment string) bool {
	for _, entry := range f.Environments {
		if entry["id"] == environment {
			return true
		}
	}
	return false
}

// selectDefinitions returns the flags or segments of an environment.
func (f *flagFile) selectDefinitions(all []json.RawMessage, kind, environment string) ([]json.RawMessage, error) {
	var selected []json.RawMessage
	keys := map[string]bool{}
	for i, source := range all {
		place := struct{ Key, Environment string }{Environment: f.Environment}
		if json.Unmarshal(source, &place) != nil || place.Key == "" {
			return nil, fmt.Errorf("%ss[%d] is not an object with a key", kind, i)
		}
		if place.Environment != "" && place.Environment != environment {
			continue
		}
		if keys[place.Key] {
			return nil, fmt.Errorf("it has the %s %q twice", kind, place.Key)
		}
		keys[place.Key], selected = true, append(selected, source)
	}
	return selected, nil
}
