package evaluation

import "hash/maphash"

const fanOut = 64

var tableSeed = maphash.MakeSeed()

// A table is a persistent hash map: a copy shares all pages that it does not change. Changing one
// of 10,000 flags so copies 2 kB instead of a whole map.
type table[V any] struct {
	pages [fanOut]*page[V]
	size  int
}

type page[V any] [fanOut][]entry[V]

type entry[V any] struct {
	hash  uint64
	key   string
	value *V
}

func (t *table[V]) get(key string) *V {
	hash := maphash.String(tableSeed, key)
	if page := t.pages[hash%fanOut]; page != nil {
		chain := page[hash/fanOut%fanOut]
		for i := range chain {
			if chain[i].hash == hash && chain[i].key == key {
				return chain[i].value
			}
		}
	}
	return nil
}

// with returns a copy of the table with other values. A nil value removes its key.
func (t *table[V]) with(changes map[string]*V) table[V] {
	next := *t
	for key, value := range changes {
		hash := maphash.String(tableSeed, key)
		i, j := hash%fanOut, hash/fanOut%fanOut
		if shared := t.pages[i]; next.pages[i] == shared {
			next.pages[i] = new(page[V])
			if shared != nil {
				*next.pages[i] = *shared
			}
		}
		old := next.pages[i][j]
		chain := make([]entry[V], 0, len(old)+1)
		for _, e := range old {
			if e.key != key {
				chain = append(chain, e)
			}
		}
		if value != nil {
			chain = append(chain, entry[V]{hash, key, value})
		}
		next.pages[i][j] = chain
		next.size += len(chain) - len(old)
	}
	return next
}

// values returns all values, in no particular order.
func (t *table[V]) values() []*V {
	values := make([]*V, 0, t.size)
	for _, page := range t.pages {
		for j := 0; page != nil && j < fanOut; j++ {
			for _, e := range page[j] {
				values = append(values, e.value)
			}
		}
	}
	return values
}
