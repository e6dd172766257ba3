// Package transport makes the HTTP requests of the SDK specification.
package transport

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/json"
	"io"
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
	Subscriber  Subscriber
	Token       func(context.Context) (string, error)
	// Authorities replaces the system's, unless it is nil.
	Authorities *x509.CertPool
	// HTTPClient sends all requests, unless it is nil.
	HTTPClient *http.Client
	// TrustSetting names the setting that mends a certificate error.
	TrustSetting string
}

// A Client calls the nodes of one environment. It is safe for concurrent use.
type Client struct {
	sdk          string
	path         string
	tokens       tokens
	subscriber   Subscriber
	trustSetting string
	// topology is the path that lists the nodes, and the relays of the region.
	topology string

	// The only idle connection of streams is the standby.
	streams, calls route
}

// NewClient returns a client without connections.
func NewClient(options Options) *Client {
	c := &Client{
		sdk:          options.SDK,
		path:         "/api/v1/environments/" + options.Environment,
		tokens:       tokens{source: options.Token},
		subscriber:   options.Subscriber,
		trustSetting: options.TrustSetting,
		topology:     "/api/v1/cluster/topology",
	}
	if region := options.Subscriber.Region; region != "" {
		c.topology += "?" + url.Values{"environment": {options.Environment}, "region": {region}}.Encode()
	}
	if options.HTTPClient != nil {
		c.calls = borrow(*options.HTTPClient)
		c.streams = c.calls
	} else {
		c.streams, c.calls = newRoute(options.Authorities, 0), newRoute(options.Authorities, time.Minute)
	}
	return c
}

// Close closes the connections. All requests must have ended.
func (c *Client) Close() {
	c.streams.CloseIdleConnections()
	c.calls.CloseIdleConnections()
}

// Topology returns a node's view of the cluster, and the round trip without the handshakes. A node
// that is cut off answers only with the ID of a stream that it serves.
func (c *Client) Topology(ctx context.Context, node, stream string) (connection.Topology, time.Duration, error) {
	var topology connection.Topology
	request := call{via: c.calls, url: node + c.topology}
	if stream != "" {
		request.header = http.Header{"Bandera-Stream": {stream}}
	}
	start := time.Now()
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { start = time.Now() }}
	answer, err := c.call(httptrace.WithClientTrace(ctx, trace), request)
	if err != nil {
		return topology, 0, err
	}
	roundTrip := time.Since(start)
	err = json.Unmarshal(answer.body, &topology)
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
	answer, err := c.call(ctx, call{via: c.calls, url: node + c.path + "/reports", body: report})
	_ = json.Unmarshal(answer.body, &receipt) // The status alone says whether the report has arrived.
	return receipt, err
}

// A call posts body, or gets url if body is nil.
type call struct {
	via    route
	url    string
	header http.Header
	body   []byte
	closes bool // Whether the connection ends with the call.
}

// An answer is a successful response.
type answer struct {
	header http.Header
	body   []byte
}

func (c *Client) call(ctx context.Context, call call) (answer, error) {
	token, err := c.tokens.current(ctx)
	if err != nil {
		return answer{}, err
	}
	answer, err := c.exchange(ctx, token, call)
	if StatusOf(err) == http.StatusUnauthorized {
		c.tokens.forget()
	}
	return answer, err
}

func (c *Client) exchange(ctx context.Context, token string, call call) (answer, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	request, err := c.newRequest(ctx, call.url, token, call.body)
	if err != nil {
		return answer{}, err
	}
	request.Close = call.closes
	for name, values := range call.header {
		request.Header[name] = values
	}
	response, err := call.via.RoundTrip(request)
	if err != nil {
		return answer{}, c.explain(err)
	}
	defer response.Body.Close()
	if response.StatusCode/100 != 2 {
		return answer{}, newStatusError(response, response.Body, token)
	}
	body, err := io.ReadAll(io.LimitReader(response.Body, answerBytesMax))
	return answer{response.Header, body}, err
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
