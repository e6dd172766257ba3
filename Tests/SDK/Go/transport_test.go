package tests

import (
	"context"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/transport"
)

func secure(t *testing.T, handler http.Handler) *httptest.Server {
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog, server.EnableHTTP2 = quiet, true
	server.StartTLS()
	t.Cleanup(server.Close)
	return server
}

func firstFailure(t *testing.T, config bandera.Config) error {
	client := start(t, config)
	defer client.Close()
	notifications, _ := client.Subscribe()
	return next(t, notifications, bandera.Failed).Err
}

func TestOnesOwnHTTPClientSendsAllRequests(t *testing.T) {
	n := newNode(t)
	server, config := secure(t, n), n.config()
	config.URLs = []string{server.URL}
	mentions(t, firstFailure(t, config), "BANDERA_CA")

	config.HTTPClient = server.Client()
	config.HTTPClient.Timeout = time.Nanosecond
	n.misdirections.Store(1)
	client, _ := n.serve(t, config, everybody)
	receive(t, n.acknowledgements)
	client.IsEnabled("f", ana)
	equal(t, n.flush(t, client).counts()["evaluations"], 1)
	equal(t, config.HTTPClient.Timeout, time.Nanosecond)
}

func TestOnesOwnHTTPClientFollowsNoRedirect(t *testing.T) {
	n := newNode(t)
	server, config := secure(t, http.RedirectHandler(n.URL, http.StatusTemporaryRedirect)), n.config()
	config.URLs, config.HTTPClient = []string{server.URL}, server.Client()
	mentions(t, firstFailure(t, config), "307")
}

func TestADeadProxyIsBlamed(t *testing.T) {
	n := newNode(t)
	config := n.config()
	config.HTTPClient = &http.Client{Transport: &http.Transport{
		Proxy:       func(*http.Request) (*url.URL, error) { return url.Parse(n.URL) },
		DialContext: func(context.Context, string, string) (net.Conn, error) { return nil, net.ErrClosed },
	}}
	mentions(t, firstFailure(t, config), "cannot connect to the proxy")
}

func TestTheLossOfAStandbyIsNoticed(t *testing.T) {
	server := secure(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Bandera-Standby", "600")
		fmt.Fprint(w, "{}")
	}))
	options := transport.Options{Authorities: x509.NewCertPool(), Token: func(context.Context) (string, error) { return token, nil }}
	options.Authorities.AddCert(server.Certificate())
	standby, err := transport.NewClient(options).HoldStandby(patiently(t), server.URL)
	equal(t, []any{standby.Lifetime, err}, []any{10 * time.Minute, nil})
	server.CloseClientConnections()
	receive(t, standby.Lost)
}

func TestVariablesNameTheApplication(t *testing.T) {
	t.Setenv("OTEL_SERVICE_NAME", "traced")
	for variable, want := range map[string]string{" ": "traced", "a+b c": "a%2Bb%20c"} {
		t.Setenv("BANDERA_APPLICATION", variable)
		n := newNode(t)
		_, stream := n.serve(t, n.config())
		equal(t, stream.header.Get("Bandera-Application"), want)
	}
}
