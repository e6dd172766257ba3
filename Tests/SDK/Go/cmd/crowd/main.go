// Crowd runs many clients for Tests/EndToEnd/SDKs/failover. The environment configures them.
//
// It prints a line when all are live at the node of BANDERA_WEB. After a line of input, it prints how
// many are still there. Then it prints the Unix time at which each of those is live at another node.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"time"

	bandera "bandera.example/sdk"
)

const (
	patience = 2 * time.Minute
	// One heap for thousands of clients makes a collection stall them all, which real ones never see.
	heapGrowthPercent = 400
)

// A member is a client that signals when it dials a stream.
type member struct {
	*bandera.Client
	dialed chan struct{}
}

func main() {
	count := flag.Int("clients", 1, "the number of clients")
	hasStandby := flag.Bool("standby", true, "whether they keep a standby connection")
	isIdle := flag.Bool("idle", false, "whether they evaluate and report nothing")
	flag.Parse()
	debug.SetGCPercent(heapGrowthPercent)
	config, input := bandera.ConfigFromEnvironment(), bufio.NewScanner(os.Stdin)
	config.DisableStandby, config.DisableUsage = !*hasStandby, *isIdle
	victim := config.URLs[0]

	members := make([]member, *count)
	for i := range members {
		members[i] = join(config)
		if !*isIdle {
			go evaluate(members[i].Client)
		}
	}
	fmt.Println("live")

	input.Scan()
	affected, arrived := 0, make(chan time.Time, len(members))
	for _, m := range members {
		if m.Status().Node.URL == victim {
			affected++
			go func(m member) { arrived <- m.arrival(victim) }(m)
		}
	}
	runtime.GC()
	fmt.Println(affected)
	times := make([]float64, affected)
	for i := range times {
		times[i] = float64((<-arrived).UnixMicro()) / 1e6
	}
	check(json.NewEncoder(os.Stdout).Encode(times))
	input.Scan() // The clients keep loading the nodes while other crowds are measured.
}

// evaluate gives each report something to count.
func evaluate(client *bandera.Client) {
	for range time.Tick(4 * time.Second) {
		client.IsEnabled("a", bandera.EvaluationContext{TargetingKey: "ana"})
	}
}

// join returns a live client. The SDK asks for the token whenever it dials a stream.
func join(config bandera.Config) member {
	dialed := make(chan struct{}, 1)
	config.TokenFunc = func(context.Context) (string, error) {
		select {
		case dialed <- struct{}{}:
		default:
		}
		return config.Token, nil
	}
	client, err := bandera.New(config)
	check(err)
	waitUntilLive(client)
	return member{client, dialed}
}

// arrival returns when the client was live at another node. The wait begins with the first dial, when
// there is no backoff yet that it could shorten.
func (m member) arrival(victim string) time.Time {
	for {
		<-m.dialed
		waitUntilLive(m.Client)
		if url := m.Status().Node.URL; url != "" && url != victim {
			return time.Now()
		}
	}
}

func waitUntilLive(client *bandera.Client) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	state, err := client.WaitUntilReady(ctx)
	check(err)
	check(ctx.Err())
	if state != bandera.StateLive {
		log.Fatal("a client is ", state)
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
