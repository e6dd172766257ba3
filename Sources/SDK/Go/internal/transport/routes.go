package transport

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"
)

// A route sends requests over a pool of connections. It follows no redirects.
type route interface {
	http.RoundTripper
	CloseIdleConnections()
}

// newRoute returns a pool that keeps one idle connection for each node. An idleTimeout of 0 is unlimited.
func newRoute(authorities *x509.CertPool, idleTimeout time.Duration) route {
	return &http.Transport{
		Proxy:               secureProxy,
		DialContext:         dial,
		TLSClientConfig:     &tls.Config{RootCAs: authorities, MinVersion: tls.VersionTLS12},
		TLSHandshakeTimeout: connectTimeout,
		IdleConnTimeout:     idleTimeout,
		MaxIdleConnsPerHost: 1,
		DisableCompression:  true,
	}
}

// secureProxy ignores HTTP_PROXY: a proxy must not see the token.
func secureProxy(request *http.Request) (*url.URL, error) {
	if request.URL.Scheme != "https" {
		return nil, nil
	}
	return http.ProxyFromEnvironment(request)
}

// A borrowedRoute uses the application's client, and leaves its connections open.
type borrowedRoute struct{ client http.Client }

func borrow(client http.Client) route {
	client.Timeout = 0 // It would end every stream.
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &borrowedRoute{client}
}

func (r *borrowedRoute) RoundTrip(request *http.Request) (*http.Response, error) {
	return r.client.Do(request)
}

func (r *borrowedRoute) CloseIdleConnections() {}

// A watchedConn signals its end. net/http closes an idle connection as soon as the server does.
type watchedConn struct {
	net.Conn
	closing sync.Once
	closed  chan struct{}
}

func dial(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := (&net.Dialer{Timeout: connectTimeout}).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return &watchedConn{Conn: conn, closed: make(chan struct{})}, nil
}

func (c *watchedConn) Close() error {
	c.closing.Do(func() { close(c.closed) })
	return c.Conn.Close()
}

// endOf returns a channel that is closed with a connection, or nil if dial has not made it.
func endOf(conn net.Conn) <-chan struct{} {
	switch conn := conn.(type) {
	case *tls.Conn:
		return endOf(conn.NetConn())
	case *watchedConn:
		return conn.closed
	default:
		return nil
	}
}
