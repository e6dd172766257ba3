package bandera

import (
	"errors"
	"io/fs"
	"strings"
	"time"

	"bandera.example/sdk/internal/files"
)

const saveDelay = time.Second

// A keeper keeps a client's last-known-good file up to date.
type keeper struct {
	client *Client
	cache  files.Cache
	saved  version
}

// A version tells whether a view differs from the file.
type version struct {
	edition uint64
	eventID string
	nodes   string
}

// newKeeper gives the client the flags and the nodes of the file, if it is valid.
func newKeeper(c *Client, config Config) *keeper {
	k := &keeper{client: c, cache: files.Cache{Path: config.CacheFile, Environment: config.Environment, URLs: config.URLs}}
	if content, err := k.cache.Load(); err == nil {
		c.publish(content.Update, content.EventID, func(v *view) { v.state = StateCached })
		if !config.DisableDiscovery {
			c.update(func(v *view) { v.urls = append(append([]string(nil), config.URLs...), content.Nodes...) })
		}
	} else if !errors.Is(err, fs.ErrNotExist) {
		c.tell(Warning, newError(ErrCache, "cannot use the last-known-good file "+k.cache.Path, err))
	}
	k.saved = k.versionOf(c.view.Load())
	return k
}

func (k *keeper) versionOf(v *view) version {
	return version{v.edition, v.eventID, strings.Join(k.cache.Discovered(v.urls), " ")}
}

func (k *keeper) run() {
	ctx := k.client.ctx
	for attempted := k.saved; ctx.Err() == nil; {
		v := k.client.view.Load()
		if current := k.versionOf(v); current.edition == attempted.edition && current.nodes == attempted.nodes {
			select {
			case <-v.superseded:
			case <-ctx.Done():
			}
		} else if sleep(ctx, saveDelay) {
			attempted = k.save()
		}
	}
}

// save writes the current flags and nodes unless the file has them, and returns their version.
func (k *keeper) save() version {
	v := k.client.view.Load()
	current := k.versionOf(v)
	if v.ruleset == nil || current == k.saved {
		return current
	}
	if err := k.cache.Save(v.ruleset, v.eventID, v.urls...); err != nil {
		k.client.tell(Warning, newError(ErrCache, "cannot write the last-known-good file "+k.cache.Path, err))
	} else {
		k.saved = current
		k.client.resolve(ErrCache)
	}
	return current
}
