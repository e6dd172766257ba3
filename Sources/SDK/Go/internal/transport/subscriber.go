package transport

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"bandera.example/sdk/internal/usage"
)

// A Subscriber names a client in the cluster's list of subscribers.
type Subscriber struct {
	// ID is random, and not 0.
	ID                        uint64
	Application, Host, Region string
}

func (s Subscriber) addTo(header http.Header) {
	header.Set("Bandera-Subscriber", fmt.Sprintf("%016x", s.ID))
	names := map[string]string{"Bandera-Application": s.Application, "Bandera-Host": s.Host, "Bandera-Region": s.Region}
	for key, name := range names {
		if name != "" {
			header.Set(key, strings.ReplaceAll(url.QueryEscape(usage.Name(name)), "+", "%20"))
		}
	}
}
