package tests

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	bandera "bandera.example/sdk"
)

var (
	everybody = flag("f", `"rollout_percentage": 100`)
	nobody    = flag("f", "")
)

func TestAnInvalidConfigurationNamesItsSetting(t *testing.T) {
	missing := filepath.Join(t.TempDir(), "missing")
	for setting, spoil := range map[string]func(*bandera.Config){
		"URLs (BANDERA_WEB)":     func(c *bandera.Config) { c.URLs = nil },
		"URLs[0]":                func(c *bandera.Config) { c.URLs = []string{"127.0.0.1:1"} },
		"URLs[1]":                func(c *bandera.Config) { c.URLs = append(c.URLs, "http://me:"+token+"@127.0.0.1") },
		"BANDERA_ENVIRONMENT":    func(c *bandera.Config) { c.Environment = "acme/../x" },
		"the token is empty":     func(c *bandera.Config) { c.Token = " " },
		"BANDERA_SDK_TOKEN)":     func(c *bandera.Config) { c.Token += "\nHost: x" },
		"BANDERA_SDK_TOKEN_FILE": func(c *bandera.Config) { c.TokenFile = missing + token },
		"BANDERA_CA":             func(c *bandera.Config) { c.URLs, c.CAFile = []string{"HTTPS://127.0.0.1:1"}, missing },
		"ExtraCAFile":            func(c *bandera.Config) { c.URLs, c.ExtraCAFile = []string{"https://127.0.0.1:1"}, missing },
		"HTTPClient":             func(c *bandera.Config) { c.HTTPClient, c.CAFile = new(http.Client), missing },
		"BANDERA_FLAG_FILE":      func(c *bandera.Config) { c.FlagFile = missing },
		"StaleAfter":             func(c *bandera.Config) { c.StaleAfter = -1 },
	} {
		config := bandera.Config{URLs: []string{"http://127.0.0.1:1"}, Environment: "acme/production", Token: token}
		spoil(&config)
		_, err := bandera.New(config)
		mentions(t, err, setting)
		equal(t, errors.Is(err, bandera.ErrInvalidConfig) && !strings.Contains(err.Error(), token), true)
	}
}

func TestTheEnvironmentConfiguresAClient(t *testing.T) {
	n := newNode(t)
	for name, value := range map[string]string{
		"WEB": n.URL + "/, " + n.URL + ",", "ENVIRONMENT": "acme/production", "SDK_TOKEN": token, "CA": "unused with http",
		"SDK_TOKEN_FILE": "", "FLAG_FILE": "", "CACHE_FILE": "", "REGION": "",
	} {
		t.Setenv("BANDERA_"+name, value)
	}
	config := bandera.ConfigFromEnvironment()
	client, stream := n.serve(t, config)
	equal(t, stream.header.Get("Authorization"), "Bearer "+token)
	equal(t, client.Status(), bandera.Status{State: bandera.StateLive, Revision: 1, Node: bandera.Node{URL: n.URL, ID: 1}})
	equal(t, strings.Contains(fmt.Sprintf("%v %+v %#v", config, &config, config), token), false)
}

func TestNodeURLsApplyOnlyToOneOfTheirNodes(t *testing.T) {
	t.Setenv("BANDERA_NODE_URLS", "http://a, http://b,http://c,")
	for web, urls := range map[string]string{
		"http://b": "http://b http://a http://c", "http://relay": "http://relay", "http://a,http://b": "http://a http://b", "": "",
	} {
		t.Setenv("BANDERA_WEB", web)
		equal(t, strings.Join(bandera.ConfigFromEnvironment().URLs, " "), urls)
	}
}

func TestARefusalEndsTheWaitAndIsToldOnce(t *testing.T) {
	n := newNode(t)
	n.status.Store(http.StatusUnauthorized)
	var logged bytes.Buffer
	attempts := make(chan struct{}, 100)
	config := n.config()
	config.ErrorLog = log.New(&logged, "", 0)
	config.TokenFunc = func(context.Context) (string, error) {
		attempts <- struct{}{}
		return token, nil
	}
	client := start(t, config)
	_, err := client.WaitUntilReady(patiently(t))
	equal(t, errors.Is(err, bandera.ErrUnauthorized), true)
	for i := 0; i < 3; i++ {
		receive(t, attempts)
	}
	notifications, _ := client.Subscribe()
	equal(t, receive(t, notifications).Err.Code, bandera.ErrUnauthorized)

	n.status.Store(0)
	receive(t, n.streams).text <- snapshot(1)
	equal(t, receive(t, notifications).Kind, bandera.Ready)
	check(t, client.Close())
	equal(t, logged.String(), "bandera: "+n.URL+": 401 Unauthorized: not for Bearer (token)\n")
}

func TestATokenFunctionCanFailAndPanic(t *testing.T) {
	n := newNode(t)
	var calls atomic.Int32
	errVault, isMended := errors.New("the vault is sealed"), new(atomic.Bool)
	config := n.config()
	config.TokenFunc = func(context.Context) (string, error) {
		if !isMended.Load() {
			return "", errVault
		} else if calls.Add(1) == 1 {
			panic("a bug in the application")
		}
		return "renewed\n", nil
	}
	_, err := start(t, config).WaitUntilReady(patiently(t))
	equal(t, errors.Is(err, errVault), true)
	isMended.Store(true)
	equal(t, receive(t, n.streams).header.Get("Authorization"), "Bearer renewed")
}

func TestATimeoutNamesItsCause(t *testing.T) {
	n := newNode(t)
	n.status.Store(http.StatusServiceUnavailable)
	client := start(t, n.config())
	notifications, _ := client.Subscribe()
	next(t, notifications, bandera.Failed)
	ctx, cancel := context.WithTimeout(context.Background(), 0)
	defer cancel()
	_, err := client.WaitUntilReady(ctx)
	mentions(t, err, "503")
	equal(t, errors.Is(err, context.DeadlineExceeded) && errors.Is(err, bandera.ErrUnavailable), true)
	equal(t, client.BoolDetails("f", ana, true).ErrorCode, bandera.ErrNotReady)
}

func TestTheClustersTimeDecidesDatesAndExpiry(t *testing.T) {
	n := newNode(t)
	client := start(t, n.config())
	future := time.Now().AddDate(10, 0, 0)
	times := fmt.Sprintf(`, "time_ms": %d, "expires_ms": %d`, future.UnixMilli(), future.AddDate(0, 0, 13).UnixMilli())
	dated := flag("f", `"rollout_percentage": 100, "start_date": "`+future.AddDate(0, 0, -1).Format(time.RFC3339)+`"`)
	receive(t, n.streams).text <- hello(times) + snapshot(1, dated)
	notifications, _ := client.Subscribe()
	equal(t, next(t, notifications, bandera.Warning).Err.Code, bandera.ErrExpiring)
	check(t, client.WaitForRevision(patiently(t), 1))
	equal(t, client.IsEnabled("f", ana), true)
}

func TestANodeThatIsCutOffServesOnlyAClientWithoutFlags(t *testing.T) {
	first, second := newNode(t), newNode(t)
	config := first.config()
	config.URLs = append(config.URLs, second.URL)
	client := start(t, config)
	stream := receive(t, first.streams)
	stream.text <- hello(`, "stale": true`) + snapshot(1, everybody)
	check(t, client.WaitForRevision(patiently(t), 1))
	equal(t, client.BoolDetails("f", ana, false).Reason, bandera.ReasonStale)

	other := receive(t, second.streams)
	other.text <- hello(`, "stale": true`) + snapshot(2, nobody)
	receive(t, other.ended)
	notifications, _ := client.Subscribe()
	stream.text <- event("heartbeat", "", `{"stale": false}`)
	equal(t, next(t, notifications, bandera.Ready).Revision, 1)
}

func TestANodeThatIsCutOffLeadsToAnother(t *testing.T) {
	first, second := newNode(t), newNode(t)
	first.isCutOff.Store(true)
	first.topology.Store(encode(object{"nodes": []object{{"id": 2, "web_url": second.URL}}}))
	client := start(t, first.config())
	receive(t, first.streams).text <- hello(`, "stale": true`)
	receive(t, second.streams).text <- hello("") + snapshot(1, everybody)
	state, err := client.WaitUntilReady(patiently(t))
	equal(t, []any{state, err}, []any{bandera.StateLive, nil})
}

func TestTheWaitEndsAtACutOffRelayWhoseNodesAreDown(t *testing.T) {
	relay, down := newNode(t), newNode(t)
	down.status.Store(http.StatusServiceUnavailable)
	relay.topology.Store(encode(object{"nodes": []object{{"id": 2, "web_url": down.URL}}}))
	client, ctx := start(t, relay.config()), patiently(t)
	receive(t, relay.streams).text <- hello(`, "stale": true`) + snapshot(1, everybody)
	state, err := client.WaitUntilReady(ctx)
	equal(t, []any{state, err, ctx.Err()}, []any{bandera.StateStale, nil, nil})
}

func TestAClientThatHasLeftIsNotLiveDuringItsLastReport(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config(), flag("a", ""))
	n.mutex.Lock() // Reports wait.
	defer n.mutex.Unlock()
	client.BoolValue("a", ana, false)
	go func() {
		client.Close()
		n.acknowledgements <- object{"leaving": true} // A busy machine can lose the real one.
	}()
	for receive(t, n.acknowledgements)["leaving"] != true {
	}
	equal(t, client.Status().State, bandera.StateStale)
}

func TestAFarRevisionDoesNotHideANearOne(t *testing.T) {
	n := newNode(t)
	client, _ := n.serve(t, n.config())
	for _, revision := range []uint64{99, 2} {
		go client.WaitForRevision(patiently(t), revision)
		for receive(t, n.acknowledgements)["wanted"] != float64(revision) {
		}
	}
}

func TestAMoveHomeRepeatsNoOldValue(t *testing.T) {
	away, home := newNode(t), newNode(t)
	for id, n := range []*node{away, home} {
		n.topology.Store(encode(object{"answered_by": id + 1, "nodes": []object{
			{"id": 1, "region": "MX", "web_url": away.URL}, {"id": 2, "region": "CO", "web_url": home.URL},
		}}))
	}
	config := away.config()
	config.Region, config.HomeStableFor = "co", time.Nanosecond
	home.gate.Lock() // The move must not overtake the first snapshot.
	client, old := away.serve(t, config, nobody)
	home.gate.Unlock()
	stream := receive(t, home.streams)
	equal(t, stream.header.Get("Last-Event-ID"), "1-01")
	changes := change(2, everybody) + change(3, nobody)
	old.text <- changes
	check(t, client.WaitForRevision(patiently(t), 3))

	notifications, _ := client.Subscribe()
	stream.text <- event("hello", "", `{"node": 2, "region": "CO"}`) + changes + change(4, flag("other", ""))
	equal(t, next(t, notifications, bandera.Changed).Flags, []string{"other"})
	equal(t, client.Status().Node.URL, home.URL)
	receive(t, old.ended)
}

func TestAMisdirectedAcknowledgementIsRepeated(t *testing.T) {
	n := newNode(t)
	n.misdirections.Store(2)
	n.serve(t, n.config())
	acknowledgement := receive(t, n.acknowledgements)
	equal(t, []any{acknowledgement["stream"], acknowledgement["revision"]}, []any{"s1", 1.0})
}

func TestConcurrentUseLosesNoCount(t *testing.T) {
	const goroutines, rounds = 8, 300
	n := newNode(t)
	client, stream := n.serve(t, n.config(), everybody)
	var group sync.WaitGroup
	for g := 0; g < goroutines; g++ {
		group.Add(1)
		go func() {
			defer group.Done()
			_, stop := client.Subscribe()
			defer stop()
			for i := 0; i < rounds; i++ {
				u := user{TargetingKey: fmt.Sprint(i)}
				client.IsEnabled("f", u)
				client.Track(bandera.Event{Name: bandera.EventClick, Flag: "f"}, u)
				client.AllValues(u)
				client.Status()
			}
		}()
	}
	for revision := 2; revision < 20; revision++ {
		stream.text <- change(revision, flag("f", fmt.Sprint(experiment, `, "rollout_percentage": `, revision)))
		n.flush(t, client)
	}
	group.Wait()
	equal(t, n.flush(t, client).counts(), map[string]uint64{"evaluations": goroutines * rounds, "clicks": goroutines * rounds})
}

func TestCloseEndsEverything(t *testing.T) {
	n, mute := newNode(t), newNode(t)
	config := mute.config()
	config.URLs, config.CacheFile = append(config.URLs, n.URL), filepath.Join(t.TempDir(), "flags.json")
	client, _ := n.serve(t, config, everybody)
	notifications, _ := client.Subscribe()
	waited, ctx := make(chan error), patiently(t)
	go func() { waited <- client.WaitForRevision(ctx, 2) }()
	client.IsEnabled("f", ana)
	n.flush(t, client)

	check(t, client.Close())
	check(t, client.Close())
	for range notifications {
	}
	equal(t, errors.Is(receive(t, waited), bandera.ErrClosed), true)
	equal(t, errors.Is(client.Flush(ctx), bandera.ErrClosed), true)
	equal(t, client.BoolDetails("f", ana, false).Reason, bandera.ReasonStale)

	// The goroutines of net/http end shortly after their connections.
	for stacks := make([]byte, 1<<20); ; time.Sleep(time.Millisecond) {
		text := string(stacks[:runtime.Stack(stacks, true)])
		if !strings.Contains(text, "bandera.example/sdk.") && !strings.Contains(text, "net/http.(*persistConn)") {
			return
		}
		if ctx.Err() != nil {
			t.Fatal(text)
		}
	}
}
