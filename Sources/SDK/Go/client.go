package bandera

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"bandera.example/sdk/internal/evaluation"
	"bandera.example/sdk/internal/transport"
)

const closeTimeout = time.Second

// A Client evaluates the flags of one environment. It is safe for concurrent use; create one for
// the whole program.
type Client struct {
	// An evaluation reads only these, and takes no lock for them.
	view     atomic.Pointer[view]
	workers  sync.Pool
	defaults EvaluationContext
	reporter *reporter // Nil if nothing is counted.
	records  *records  // Nil outside of tests.
	clock    clock

	nodes   *transport.Client // Nil without a cluster.
	watcher *watcher          // Nil without a cluster.
	keeper  *keeper           // Nil without a last-known-good file.

	log      Logger
	mistakes mistakes
	wishes   wishes

	ctx     context.Context // Ends the tasks.
	cancel  context.CancelFunc
	tasks   sync.WaitGroup
	closing sync.Once

	mutex    sync.Mutex // Orders changes of view, and protects the members below.
	store    evaluation.Store
	notifier notifier
}

// New returns a client that connects in the background, and keeps trying. It fails only for an
// invalid configuration, with [ErrInvalidConfig].
func New(config Config) (*Client, error) {
	c := newClient(config)
	start := c.connect
	if config.FlagFile != "" {
		start = c.watchFile
	}
	if err := start(config); err != nil {
		c.cancel()
		return nil, err
	}
	return c, nil
}

// FromEnvironment returns a client with the settings of [ConfigFromEnvironment].
func FromEnvironment() (*Client, error) { return New(ConfigFromEnvironment()) }

func newClient(config Config) *Client {
	c := &Client{defaults: config.DefaultContext.withFields().clone(), log: config.logger()}
	c.notifier.state = StateNotReady
	c.ctx, c.cancel = context.WithCancel(context.Background())
	c.workers.New = func() any { return c.newWorker() }
	c.view.Store(&view{state: StateNotReady, superseded: make(chan struct{})})
	return c
}

func (c *Client) connect(config Config) (err error) {
	if err = config.validate(); err != nil {
		return err
	}
	if c.nodes, err = config.transport(); err != nil {
		return err
	}
	c.update(func(v *view) { v.urls, v.staleAfter, v.heardAt = config.URLs, config.StaleAfter, time.Now() })
	if config.CacheFile != "" {
		c.keeper = newKeeper(c, config)
		c.spawn(c.keeper.run)
	}
	if !config.DisableUsage {
		c.reporter = newReporter(c, config.Application)
		c.spawn(c.reporter.runCollector)
		c.spawn(c.reporter.counts.runSender)
		c.spawn(c.reporter.raw.runSender)
	}
	c.watcher = newWatcher(c, config)
	c.spawn(c.watcher.run)
	return nil
}

// Close sends the last report, tells the cluster that the subscriber leaves, saves the last-known-good
// file, and ends all goroutines and subscriptions. It waits for the cluster for at most a second, and
// returns an error if no node has accepted the last counts by then. Afterwards, evaluations use the last
// flags, with [ReasonStale].
func (c *Client) Close() (err error) {
	c.closing.Do(func() {
		err = c.signOff()
		c.cancel()
		c.tasks.Wait()
		if c.keeper != nil {
			c.keeper.save()
		}
		if c.nodes != nil {
			c.nodes.Close()
		}
		c.update(func(v *view) {
			v.isClosed, v.node = true, Node{}
			v.setState(StateStale)
		})
		c.mistakes.flush()
	})
	return err
}

// signOff sends the last report and the last acknowledgement side by side, while the stream is open.
func (c *Client) signOff() (err error) {
	if c.watcher == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.ctx, closeTimeout)
	defer cancel()
	c.watcher.stop() // A new stream would list the subscriber again.
	c.update(func(v *view) { v.isLeaving = true })
	left := make(chan struct{})
	go func() {
		defer close(left)
		if a := c.view.Load().acknowledger; a != nil {
			a.leave(ctx)
		}
	}()
	if c.reporter != nil {
		// Only the repetitions wait for a commit, so a slow one loses no report, and is no error.
		err, _ = c.reporter.flush(ctx)
	}
	<-left
	return err
}

// spawn starts a task that Close waits for. It must return when c.ctx ends.
func (c *Client) spawn(task func()) {
	c.tasks.Add(1)
	go func() {
		defer c.tasks.Done()
		task()
	}()
}

// sleep reports whether the duration has passed before ctx ended.
func sleep(ctx context.Context, duration time.Duration) bool {
	timer := time.NewTimer(duration)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// A signal wakes one goroutine. Signals that it has not taken yet count as one.
type signal chan struct{}

func newSignal() signal { return make(signal, 1) }

func (s signal) raise() {
	select {
	case s <- struct{}{}:
	default:
	}
}
