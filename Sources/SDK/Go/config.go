package bandera

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"regexp"
	"strings"
	"time"

	"bandera.example/sdk/internal/connection"
	"bandera.example/sdk/internal/files"
	"bandera.example/sdk/internal/transport"
)

const (
	defaultStaleAfter    = 15 * time.Second
	defaultHomeStableFor = 5 * time.Second
	authoritiesBytesMax  = 4 << 20
)

// Config configures a [Client]. It needs URLs, an Environment and a token, or else a FlagFile.
type Config struct {
	// URLs are the web addresses of some nodes, or of a load balancer.
	URLs []string
	// Environment has the form "acme/production".
	Environment string
	// Region is the region whose nodes the client prefers. Without one, it takes the nearest node.
	Region string
	// Application names the program in the list of subscribers. Empty means BANDERA_APPLICATION, or else
	// OTEL_SERVICE_NAME, or else the name of the token.
	Application string

	// Token is a token with the role server_sdk.
	Token string
	// TokenFile is a file with the token. It takes precedence over Token, and is read again for
	// each connection.
	TokenFile string
	// TokenFunc returns the token for each connection, and takes precedence over TokenFile. It must
	// be safe for concurrent use, and return when its context ends.
	TokenFunc func(context.Context) (string, error)
	// CAFile is a PEM file whose authorities replace the system's for https.
	CAFile string
	// ExtraCAFile is a PEM file whose authorities are added to the system's. CAFile takes precedence.
	ExtraCAFile string
	// HTTPClient sends all requests, with its own authorities and proxy. The SDK ignores its Timeout,
	// follows no redirects, and keeps no standby connection. Nil means connections of the SDK's own.
	HTTPClient *http.Client

	// CacheFile is the path of a last-known-good file, from which the client starts if no node is
	// reachable. Its folder must exist.
	CacheFile string
	// FlagFile is a JSON file that the client reads flags from, instead of connecting to a cluster.
	FlagFile string

	// DefaultContext has the fields and attributes that apply if an evaluation's context lacks them.
	DefaultContext EvaluationContext
	// DisableDiscovery restricts the client to URLs. Otherwise it also uses the cluster's other nodes.
	DisableDiscovery bool
	// DisableUsage turns off counting. Experiments and guardrails then learn nothing from the client.
	DisableUsage bool
	// DisableStandby turns off the idle connection to a second node, which speeds up a failover.
	DisableStandby bool
	// StaleAfter is the time without an event from an up-to-date node after which flags are stale. Zero
	// means 15 seconds. While a stream is open, it is at least 5 seconds.
	StaleAfter time.Duration
	// HomeStableFor is how long a node in Region must be healthy before the client returns to it.
	// Zero means 5 seconds.
	HomeStableFor time.Duration
	// Logger, such as a *slog.Logger, receives each problem once.
	Logger Logger
	// ErrorLog applies without a Logger. Nil means the standard logger of package log.
	ErrorLog *log.Logger
}

// ConfigFromEnvironment returns the configuration in the variables BANDERA_WEB (URLs with commas
// between them), BANDERA_ENVIRONMENT, BANDERA_REGION, BANDERA_SDK_TOKEN, BANDERA_SDK_TOKEN_FILE,
// BANDERA_CA (as ExtraCAFile), BANDERA_CACHE_FILE and BANDERA_FLAG_FILE. If BANDERA_WEB is one of the
// URLs in BANDERA_NODE_URLS, the configuration has all of them.
func ConfigFromEnvironment() Config {
	return Config{
		URLs:        startingURLs(variable("BANDERA_WEB"), variable("BANDERA_NODE_URLS")),
		Environment: variable("BANDERA_ENVIRONMENT"),
		Region:      variable("BANDERA_REGION"),
		Token:       variable("BANDERA_SDK_TOKEN"),
		TokenFile:   variable("BANDERA_SDK_TOKEN_FILE"),
		ExtraCAFile: variable("BANDERA_CA"),
		CacheFile:   variable("BANDERA_CACHE_FILE"),
		FlagFile:    variable("BANDERA_FLAG_FILE"),
	}
}

func variable(name string) string { return strings.TrimSpace(os.Getenv(name)) }

// startingURLs adds the other nodes to web, if it is one of them. Any other address is a relay or
// another cluster, whose token must not go to these nodes.
func startingURLs(web, nodes string) []string {
	split := func(list string) []string { return strings.Fields(strings.ReplaceAll(list, ",", " ")) }
	urls := split(nodes)
	for i, url := range urls {
		if url == web {
			return append(append([]string{web}, urls[:i]...), urls[i+1:]...)
		}
	}
	return split(web)
}

// String describes the configuration without its token.
func (c Config) String() string {
	type plain Config
	if c.Token != "" {
		c.Token = "(hidden)"
	}
	return fmt.Sprintf("%+v", plain(c))
}

// GoString is the same as String, so that %#v does not show the token either.
func (c Config) GoString() string { return c.String() }

var environmentForm = regexp.MustCompile(`^\w[\w.-]{0,127}/\w[\w.-]{0,127}$`)

func invalid(setting string, cause error) *Error {
	return newError(ErrInvalidConfig, setting, cause)
}

// validate checks the settings of a connection, normalizes the URLs, and fills in the defaults.
func (c *Config) validate() error {
	if len(c.URLs) == 0 || len(c.URLs) > connection.URLsMax {
		return invalid("URLs (BANDERA_WEB)", fmt.Errorf("must have from 1 to %d addresses", connection.URLsMax))
	}
	urls := make([]string, len(c.URLs))
	for i, text := range c.URLs {
		var err error
		if urls[i], err = connection.ParseURL(text); err != nil {
			return invalid(fmt.Sprintf("URLs[%d] (BANDERA_WEB)", i), err)
		}
	}
	c.URLs = urls
	if !environmentForm.MatchString(c.Environment) {
		return invalid("Environment (BANDERA_ENVIRONMENT)", errors.New("must have the form acme/production"))
	}
	if c.StaleAfter < 0 || c.HomeStableFor < 0 {
		return invalid("StaleAfter and HomeStableFor", errors.New("must not be negative"))
	}
	if c.HTTPClient != nil && c.CAFile != "" {
		return invalid("CAFile", errors.New("does not apply to HTTPClient; set the authorities in its transport"))
	}
	fill(&c.Application, variable("BANDERA_APPLICATION"))
	fill(&c.Application, variable("OTEL_SERVICE_NAME"))
	if c.StaleAfter == 0 {
		c.StaleAfter = defaultStaleAfter
	}
	if c.HomeStableFor == 0 {
		c.HomeStableFor = defaultHomeStableFor
	}
	return nil
}

func (c *Config) tokenSource() (func(context.Context) (string, error), error) {
	if c.TokenFunc != nil {
		return c.TokenFunc, nil
	}
	token, path := c.Token, c.TokenFile
	setting, source := "Token (BANDERA_SDK_TOKEN)", func(context.Context) (string, error) { return token, nil }
	if path != "" {
		setting, source = "TokenFile (BANDERA_SDK_TOKEN_FILE)", func(context.Context) (string, error) {
			text, err := files.ReadText(path, 4*transport.TokenBytesMax)
			return string(text), err
		}
	}
	text, err := source(context.Background())
	if err == nil {
		_, err = transport.ParseToken(text)
	}
	if err != nil {
		return nil, invalid(setting, err)
	}
	return source, nil
}

// trust returns the setting that selects the authorities, and its file or "".
func (c *Config) trust() (setting, path string) {
	switch {
	case c.HTTPClient != nil:
		return "HTTPClient", ""
	case c.CAFile != "":
		return "CAFile (which overrides BANDERA_CA)", c.CAFile
	default:
		return "ExtraCAFile (BANDERA_CA)", c.ExtraCAFile
	}
}

// authorities returns nil for those of the system.
func (c *Config) authorities() (*x509.CertPool, error) {
	setting, path := c.trust()
	if path == "" {
		return nil, nil
	}
	pool := x509.NewCertPool()
	if c.CAFile == "" {
		if system, err := x509.SystemCertPool(); err == nil {
			pool = system
		}
	}
	text, err := files.ReadText(path, authoritiesBytesMax)
	if err == nil && !pool.AppendCertsFromPEM(text) {
		err = errors.New("it has no certificate in the PEM format")
	}
	// Without https, a shell's setting for the command line must not be in the way.
	for _, url := range c.URLs {
		if err != nil && connection.IsSecure(url) {
			return nil, invalid(setting+" "+path, err)
		}
	}
	return pool, nil
}

func (c *Config) transport() (*transport.Client, error) {
	token, err := c.tokenSource()
	if err != nil {
		return nil, err
	}
	authorities, err := c.authorities()
	if err != nil {
		return nil, err
	}
	trustSetting, _ := c.trust()
	host, _ := os.Hostname() // The name is optional.
	return transport.NewClient(transport.Options{
		SDK:          "go/" + Version,
		Environment:  c.Environment,
		Subscriber:   transport.Subscriber{ID: randomBits() | 1, Application: c.Application, Host: host, Region: c.Region},
		Token:        token,
		Authorities:  authorities,
		HTTPClient:   c.HTTPClient,
		TrustSetting: trustSetting,
	}), nil
}
