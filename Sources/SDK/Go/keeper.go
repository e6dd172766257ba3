package bandera

import (
	"errors"
	"io/fs"
	"time"

	"bandera.example/sdk/internal/files"
)

const saveDelay = time.Second

// A keeper keeps a client's last-known-good file up to date.
type keeper struct {
	client *Client
	cache  files.Cache
	// Of the view in the file.
	edition uint64
	eventID string
}

// newKeeper gives the client the flags of the file, if it is valid.
func newKeeper(c *Client, cache files.Cache) *keeper {
	if update, eventID, err := cache.Load(); err == nil {
		c.publish(update, eventID, StateCached)
	} else if !errors.Is(err, fs.ErrNotExist) {
		c.tell(Warning, newError(ErrCache, "cannot use the last-known-good file "+cache.Path, err))
	}
	v := c.view.Load()
	return &keeper{c, cache, v.edition, v.eventID}
}

func (k *keeper) run() {
	ctx := k.client.ctx
	for attempted := k.edition; ctx.Err() == nil; {
		if v := k.client.view.Load(); v.edition == attempted {
			select {
			case <-v.superseded:
			case <-ctx.Done():
			}
		} else if sleep(ctx, saveDelay) {
			attempted = k.save()
		}
	}
}

// save writes the current flags unless the file has them, and returns their edition.
func (k *keeper) save() uint64 {
	v := k.client.view.Load()
	if v.edition == k.edition && v.eventID == k.eventID {
		return v.edition
	}
	if err := k.cache.Save(v.ruleset, v.eventID); err != nil {
		k.client.tell(Warning, newError(ErrCache, "cannot write the last-known-good file "+k.cache.Path, err))
	} else {
		k.edition, k.eventID = v.edition, v.eventID
		k.client.resolve(ErrCache)
	}
	return v.edition
}
