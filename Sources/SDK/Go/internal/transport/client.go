// Package transport makes the HTTP requests of the SDK specification.
package transport

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"time"

	"bandera.example/sdk/internal/connection"
	"bandera.example/sdk/internal/evaluation"
)

const (
	connectTimeout = 3 * time.Second
	callTimeout    = 5 * time.Second
	answerBytesMax = 1 << 20
)

// Options configure a client.
type Options struct {
	// SDK is the language and the version, such as go/0.3.0.
	SDK         string
	Environment string
	Region      string
	Token       func(context.Context) (string, error)
	// Authorities replaces the system's, unless it is nil.
	Authorities *x509.CertPool
}

// A Client calls the nodes of one environment. It is safe for concurrent use.
type Client struct {
	sdk    string
	path   string
	tokens tokens
	// topology is the path that lists the nodes, and the relays of the region.
	topology string

	// Transports follow no redirects. Acknowledgements have their own, whose connection stays with
	// the right node behind a load balancer.
	streams, calls, acknowledgements *http.Transport
}

// NewClient returns a client without connections.
func NewClient(options Options) *Client {
	calls := &http.Transport{
		Proxy:               secureProxy,
		DialContext:         (&net.Dialer{Timeout: connectTimeout}).DialContext,
		TLSClientConfig:     &tls.Config{RootCAs: options.Authorities, MinVersion: tls.VersionTLS12},
		TLSHandshakeTimeout: connectTimeout,
		IdleConnTimeout:     time.Minute,
		DisableCompression:  true,
	}
	streams := calls.Clone()
	streams.DisableKeepAlives = true
	topology := "/api/v1/cluster/topology"
	if options.Region != "" {
		topology += "?" + url.Values{"environment": {options.Environment}, "region": {options.Region}}.Encode()
	}
	return &Client{
		topology:         topology,
		sdk:              options.SDK,
		path:             "/api/v1/environments/" + options.Environment,
		tokens:           tokens{source: options.Token},
		streams:          streams,
		calls:            calls,
		acknowledgements: calls.Clone(),
	}
}

// secureProxy ignores HTTP_PROXY: a proxy must not see the token.
func secureProxy(request *http.Request) (*url.URL, error) {
	if request.URL.Scheme != "https" {
		return nil, nil
	}
	return http.ProxyFromEnvironment(request)
}

// Close closes the connections. All requests must have ended.
func (c *Client) Close() {
	c.streams.CloseIdleConnections()
	c.calls.CloseIdleConnections()
	c.acknowledgements.CloseIdleConnections()
}

// Topology returns a node's view of the cluster, and the round trip without the handshakes. A node
// that is cut off answers only with the ID of a stream that it serves.
func (c *Client) Topology(ctx context.Context, node, stream string) (connection.Topology, time.Duration, error) {
	var topology connection.Topology
	var start time.Time
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { start = time.Now() }}
	ctx = httptrace.WithClientTrace(ctx, trace)
	answer, err := c.call(ctx, call{url: node + c.topology, stream: stream})
	if err != nil {
		return topology, 0, err
	}
	roundTrip := time.Since(start)
	err = json.Unmarshal(answer, &topology)
	return topology, roundTrip, err
}

// A Receipt is the response to a report.
type Receipt struct {
	// Dropped is the number of events that the node could not use.
	Dropped    uint64
	KeepEvents bool `json:"keep_events"`
}

// Report sends a report.
func (c *Client) Report(ctx context.Context, node string, report []byte) (receipt Receipt, err error) {
	answer, err := c.call(ctx, call{url: node + c.path + "/reports", body: report})
	_ = json.Unmarshal(answer, &receipt) // The status alone says whether the report has arrived.
	return receipt, err
}

// A call posts body, or gets url if body is nil.
type call struct {
	url    string
	body   []byte
	stream string // The header Bandera-Stream, if it is not empty.
}

func (c *Client) call(ctx context.Context, call call) ([]byte, error) {
	token, err := c.tokens.current(ctx)
	if err != nil {
		return nil, err
	}
	answer, err := c.exchange(ctx, c.calls, token, call)
	if StatusOf(err) == http.StatusUnauthorized {
		c.tokens.forget()
	}
	return answer, err
}

func (c *Client) exchange(ctx context.Context, via *http.Transport, token string, call call) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	request, err := c.newRequest(ctx, call.url, token, call.body)
	if err != nil {
		return nil, err
	}
	if call.stream != "" {
		request.Header.Set("Bandera-Stream", call.stream)
	}
	response, err := via.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode/100 != 2 {
		return nil, newStatusError(response, response.Body, token)
	}
	return io.ReadAll(io.LimitReader(response.Body, answerBytesMax))
}

func (c *Client) newRequest(ctx context.Context, url, token string, body []byte) (*http.Request, error) {
	method := http.MethodGet
	if body != nil {
		method = http.MethodPost
	}
	request, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+token)
	request.Header.Set("Bandera-SDK", c.sdk)
	request.Header.Set("Bandera-Level", strconv.Itoa(evaluation.Level))
	if body != nil {
		request.Header.Set("Content-Type", "application/json")
		// All posts can be repeated. This lets net/http do so if an idle connection was closed.
		request.Header["Idempotency-Key"] = nil
	}
	return request, nil
}
