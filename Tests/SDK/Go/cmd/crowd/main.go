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
	"time"

	bandera "bandera.example/sdk"
)

const (
	patience     = 2 * time.Minute
	pollInterval = 10 * time.Millisecond
)

func main() {
	count := flag.Int("clients", 1, "the number of clients")
	hasStandby := flag.Bool("standby", true, "whether they keep a standby connection")
	flag.Parse()
	config, input := bandera.ConfigFromEnvironment(), bufio.NewScanner(os.Stdin)
	config.DisableStandby = !*hasStandby
	victim := config.URLs[0]

	clients := make([]*bandera.Client, *count)
	for i := range clients {
		client, err := bandera.New(config)
		check(err)
		waitUntilLive(client)
		clients[i] = client
		go evaluate(client)
	}
	fmt.Println("live")

	input.Scan()
	var affected []*bandera.Client
	for _, client := range clients {
		if client.Status().Node.URL == victim {
			affected = append(affected, client)
		}
	}
	fmt.Println(len(affected))
	check(json.NewEncoder(os.Stdout).Encode(arrivals(affected, victim)))
	input.Scan() // The clients keep loading the nodes while other crowds are measured.
}

// evaluate gives each report something to count.
func evaluate(client *bandera.Client) {
	for range time.Tick(4 * time.Second) {
		client.IsEnabled("a", bandera.EvaluationContext{TargetingKey: "ana"})
	}
}

// arrivals polls for a new stream, because a wait would shorten the backoff of a client without one.
func arrivals(clients []*bandera.Client, victim string) []float64 {
	times, arrived := make([]float64, len(clients)), make(chan time.Time, len(clients))
	for start := time.Now(); len(clients) > 0; time.Sleep(pollInterval) {
		if time.Since(start) > patience {
			log.Fatalf("%d clients have no other node after %v", len(clients), patience)
		}
		waiting := clients[:0]
		for _, client := range clients {
			if url := client.Status().Node.URL; url == "" || url == victim {
				waiting = append(waiting, client)
				continue
			}
			go func(client *bandera.Client) {
				waitUntilLive(client)
				arrived <- time.Now()
			}(client)
		}
		clients = waiting
	}
	for i := range times {
		times[i] = float64((<-arrived).UnixMicro()) / 1e6
	}
	return times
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
