package transport

import (
	"context"
	"net/http"
	"net/http/httptrace"
	"strconv"
	"time"
)

const standbyHeader = "Bandera-Standby"

// A Standby is an idle connection that the next stream to its node uses.
type Standby struct {
	// Lifetime is how long the node leaves the connection open, or 0 if it has declined.
	Lifetime time.Duration
	// Lost is closed when the connection ends.
	Lost <-chan struct{}
}

// HoldStandby opens a standby connection to a node, or renews the one that is open.
func (c *Client) HoldStandby(ctx context.Context, node string) (standby Standby, err error) {
	trace := &httptrace.ClientTrace{GotConn: func(info httptrace.GotConnInfo) { standby.Lost = endOf(info.Conn) }}
	request := call{via: c.streams, url: node + c.topology, header: http.Header{standbyHeader: {"1"}}}
	answer, err := c.call(httptrace.WithClientTrace(ctx, trace), request)
	seconds, _ := strconv.ParseUint(answer.header.Get(standbyHeader), 10, 16) // 0 if invalid, and capped.
	standby.Lifetime = time.Duration(seconds) * time.Second
	return standby, err
}

// DropStandby closes the standby connection, unless a stream uses it.
func (c *Client) DropStandby() { c.streams.CloseIdleConnections() }
