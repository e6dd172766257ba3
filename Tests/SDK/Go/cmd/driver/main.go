// Driver lets the shared tests use the Go SDK. Tests/SDK/Conformance/README.md has its commands.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"sync"
	"time"

	bandera "bandera.example/sdk"
	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/tests/internal/conformance"
)

const flushTimeout = time.Minute

type command struct {
	Do       string               `json:"do"`
	Flags    []json.RawMessage    `json:"flags"`
	Segments []json.RawMessage    `json:"segments"`
	Cases    []conformance.Case   `json:"cases"`
	Flag     string               `json:"flag"`
	Context  conformance.Object   `json:"context"`
	Contexts []conformance.Object `json:"contexts"`
	Default  any                  `json:"default"`
	Event    string               `json:"event"`
	Value    float64              `json:"value"`
	Metadata map[string]any       `json:"metadata"`
	Revision uint64               `json:"revision"`
	Timeout  time.Duration        `json:"timeout_ms"`
	Seconds  float64              `json:"seconds"`
	KeyFile  string               `json:"key_file"`
	Unsigned []string             `json:"unsigned"`
	Fields   map[string]any       `json:"fields"`
	Settings *command             `json:"settings"`

	Application string        `json:"application"`
	URLs        []string      `json:"urls"`
	Environment string        `json:"environment"`
	Token       string        `json:"token"`
	TokenFile   string        `json:"token_file"`
	FlagFile    string        `json:"flag_file"`
	Region      string        `json:"region"`
	Cache       string        `json:"cache"`
	CA          string        `json:"ca"`
	Discover    *bool         `json:"discover"`
	StaleAfter  time.Duration `json:"stale_after_ms"`
	HomeStable  time.Duration `json:"home_stable_ms"`
}

type answer = map[string]any

type driver struct {
	ruleset   *evaluation.Ruleset
	evaluator evaluation.Evaluator
	client    *bandera.Client
	provider  *openFeature
	listening sync.WaitGroup

	mutex  sync.Mutex
	events []answer
}

func main() {
	d := new(driver)
	defer d.close()
	input, output := bufio.NewScanner(os.Stdin), json.NewEncoder(os.Stdout)
	input.Buffer(nil, 1<<30)
	for input.Scan() {
		result, err := d.run(input.Bytes())
		if err != nil {
			result = answer{"failure": err.Error()}
		}
		if err := output.Encode(result); err != nil {
			log.Fatal(err)
		}
	}
}

func (d *driver) run(line []byte) (result any, err error) {
	var c command
	if err := json.Unmarshal(line, &c); err != nil {
		return nil, err
	}
	result = answer{}
	switch c.Do {
	case "load":
		d.ruleset, err = conformance.Load(c.Flags, c.Segments)
	case "check":
		results := make([]conformance.Result, len(c.Cases))
		for i := range c.Cases {
			results[i] = conformance.Evaluate(&d.evaluator, d.ruleset, c.Cases[i])
		}
		result = answer{"results": results}
	case "start":
		err = d.start(&c)
	case "sign":
		signature, err := sign(&c)
		return answer{"signature": signature}, err
	case "provider":
		d.provider = newOpenFeature(&c, d.client)
	case "provider_initialize", "provider_shutdown", "provider_status", "provider_details", "provider_track":
		return d.provider.call(&c)
	case "close":
		d.close()
	case "events":
		result = answer{"events": d.takeEvents()}
	default:
		return d.call(&c)
	}
	return result, err
}

// call runs a command that needs a client.
func (d *driver) call(c *command) (any, error) {
	if d.client == nil {
		return nil, errors.New("there is no client")
	}
	timeout := flushTimeout
	if c.Do != "flush" {
		timeout = c.Timeout * time.Millisecond
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	switch user := bandera.EvaluationContextOf(c.Context); c.Do {
	case "ready":
		state, err := d.client.WaitUntilReady(ctx)
		return answer{"state": state}, err
	case "revision":
		return answer{}, d.client.WaitForRevision(ctx, c.Revision)
	case "details":
		return details(d.client, c.Flag, user, c.Default), nil
	case "track":
		d.client.TrackWithMetadata(bandera.Event{Name: c.Event, Flag: c.Flag, Value: c.Value}, user, c.Metadata)
		return answer{}, nil
	case "flush":
		return answer{}, d.client.Flush(ctx)
	case "status":
		status := d.client.Status()
		return answer{"state": status.State, "revision": status.Revision, "url": status.Node.URL, "dropped": status.Dropped}, nil
	case "time":
		return measure(d.client, c), nil
	default:
		return nil, fmt.Errorf("unknown command %q", c.Do)
	}
}

func sign(c *command) (string, error) {
	key, err := os.ReadFile(c.KeyFile)
	if err != nil {
		return "", err
	}
	signer, err := bandera.NewContextSigner(key)
	if err != nil {
		return "", err
	}
	user := bandera.EvaluationContextOf(c.Context)
	if c.Unsigned == nil {
		return signer.Sign(c.Environment, user)
	}
	return signer.SignAttributes(c.Environment, user, c.Unsigned...)
}

func (c *command) config() bandera.Config {
	return bandera.Config{
		Application:      c.Application,
		ExtraCAFile:      bandera.ConfigFromEnvironment().ExtraCAFile,
		URLs:             c.URLs,
		Environment:      c.Environment,
		Region:           c.Region,
		Token:            c.Token,
		TokenFile:        c.TokenFile,
		CAFile:           c.CA,
		CacheFile:        c.Cache,
		FlagFile:         c.FlagFile,
		DisableDiscovery: c.Discover != nil && !*c.Discover,
		StaleAfter:       c.StaleAfter * time.Millisecond,
		HomeStableFor:    c.HomeStable * time.Millisecond,
	}
}

func (d *driver) start(c *command) error {
	d.close()
	d.takeEvents()
	client, err := bandera.New(c.config())
	if d.client = client; err != nil {
		return err
	}
	notifications, _ := client.Subscribe()
	d.listening.Add(1)
	go d.listen(notifications)
	return nil
}

func (d *driver) close() {
	if d.provider != nil {
		_ = d.provider.shutDown()
		d.provider = nil
	}
	if d.client != nil {
		_ = d.client.Close() // Tests often leave counts that no node takes.
		d.listening.Wait()
	}
}

func (d *driver) listen(notifications <-chan bandera.Notification) {
	defer d.listening.Done()
	for n := range notifications {
		event := answer{"kind": n.Kind, "flags": n.Flags, "revision": n.Revision, "time_ns": time.Now().UnixNano()}
		if n.Err != nil {
			event["kind"], event["code"], event["message"] = "error", n.Err.Code, n.Err.Message
		}
		d.mutex.Lock()
		d.events = append(d.events, event)
		d.mutex.Unlock()
	}
}

func (d *driver) takeEvents() []answer {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	events := append([]answer{}, d.events...)
	d.events = nil
	return events
}

// details uses the getter of the default's type.
func details(client *bandera.Client, flag string, user bandera.EvaluationContext, fallback any) conformance.Result {
	switch fallback := fallback.(type) {
	case nil:
		return resultOf(client.Details(flag, user, nil))
	case bool:
		return resultOf(client.BoolDetails(flag, user, fallback))
	case string:
		return resultOf(client.StringDetails(flag, user, fallback))
	case float64:
		return resultOf(client.FloatDetails(flag, user, fallback))
	default:
		return resultOf(client.ObjectDetails(flag, user, fallback))
	}
}

func resultOf[T any](d bandera.Details[T]) conformance.Result {
	return conformance.Result{Value: d.Value, Variant: d.Variant, Reason: string(d.Reason), Error: string(d.ErrorCode)}
}
