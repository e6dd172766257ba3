package evaluation

import (
	"bytes"
	"encoding/json"
)

// SignedAttributes returns the JSON document that a signature carries. The values have the form of
// encoding/json, in which the application also passes them to the device.
func SignedAttributes(attributes map[string]any, unsigned []string) ([]byte, error) {
	signed := map[string]any{}
	for name, native := range attributes {
		if fieldsByName[name] == noField && !isNil(native) {
			signed[name] = native
		}
	}
	for _, name := range unsigned {
		delete(signed, name)
	}
	var document bytes.Buffer
	encoder := json.NewEncoder(&document)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(map[string]any{"attributes": signed, "unsigned": append([]string{}, unsigned...)})
	return bytes.TrimSpace(document.Bytes()), err
}
