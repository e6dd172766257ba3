package tests

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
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

func TestOnlyTheVariableKeepsTheSystemsAuthorities(t *testing.T) {
	// A process reads the system's authorities once, so the test runs in a new one.
	if os.Getenv("BANDERA_TEST_CHILD") == "" {
		t.Setenv("BANDERA_TEST_CHILD", "1")
		if output, err := exec.Command(os.Args[0], "-test.run", t.Name()).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, output)
		}
		return
	}
	public, private, err := ed25519.GenerateKey(nil)
	check(t, err)
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	other, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	check(t, err)
	n := newNode(t)
	server, config := secure(t, n), n.config()
	for name, certificate := range map[string][]byte{"SSL_CERT_FILE": server.Certificate().Raw, "BANDERA_CA": other} {
		t.Setenv(name, filepath.Join(t.TempDir(), "ca.pem"))
		check(t, os.WriteFile(os.Getenv(name), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}), 0o600))
	}
	variables := bandera.ConfigFromEnvironment()
	config.URLs, config.CAFile, config.ExtraCAFile = []string{server.URL}, variables.CAFile, variables.ExtraCAFile
	n.serve(t, config)
	config.CAFile = os.Getenv("BANDERA_CA")
	mentions(t, firstFailure(t, config), "CAFile")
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
