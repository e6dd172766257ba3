package bandera

import (
	"context"
	"time"

	"bandera.example/sdk/internal/connection"
)

// Each pause is random, so that the clients of one node spread their handshakes.
const (
	standbyDelayMin, standbyDelayMax = 5 * time.Second, 10 * time.Second
	standbyRetryMin, standbyRetryMax = 30 * time.Second, time.Minute
)

// keepStandby keeps an idle connection to the next choice among the nodes, on a goroutine of its own.
// When ctx ends with the stream, it leaves the connection open for the next stream.
func (w *watcher) keepStandby(ctx context.Context) {
	random, failed := newRandom(), ""
	sleep(ctx, time.Until(w.client.view.Load().calmUntil))
	for pause := connection.Between(standbyDelayMin, standbyDelayMax, random); sleep(ctx, pause); {
		if url := w.nextChoice(ctx, failed); url != "" {
			if err := w.holdStandby(ctx, url, failed); err != nil {
				failed = url
			}
			w.post(ctx, w.dropStandby)
			pause = connection.Between(standbyRetryMin, standbyRetryMax, random)
		}
	}
}

// holdStandby renews a connection until it is declined or lost, or another node is the next choice.
func (w *watcher) holdStandby(ctx context.Context, url, avoided string) error {
	for {
		standby, err := w.client.nodes.HoldStandby(ctx, url)
		if err != nil || standby.Lifetime == 0 {
			return err
		}
		w.post(ctx, func() { w.plan.Standby = url })
		waitFor(ctx, standby.Lost, time.Now().Add(standby.Lifetime/2), true)
		select {
		case <-standby.Lost:
			return nil
		default:
		}
		if w.nextChoice(ctx, avoided) != url {
			return nil
		}
	}
}

// nextChoice asks the watcher's goroutine for the plan's next choice. It is "" if ctx has ended.
func (w *watcher) nextChoice(ctx context.Context, avoided string) string {
	answer := make(chan string, 1)
	w.post(ctx, func() { answer <- w.plan.NextChoice(avoided) })
	url, _ := waitFor(ctx, answer, time.Time{}, false)
	return url
}

func (w *watcher) dropStandby() {
	w.plan.Standby = ""
	w.client.nodes.DropStandby()
}
