package tests

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

// A journal is a logger that keeps the warnings about flags. Evaluations write them before they return.
type journal []string

func (j *journal) Error(string, ...any) {}

func (j *journal) Warn(message string, arguments ...any) {
	if strings.HasPrefix(message, "bandera: flag ") {
		*j = append(*j, fmt.Sprint(message, arguments))
	}
}

func TestAnAttributeThatCannotBeComparedIsLoggedOnce(t *testing.T) {
	for reference, values := range map[string][]any{
		"x":    {map[string]struct{}{"a": {}}, []account{{}}, func() {}, panicky{}},
		"/x/a": {panicky{}, map[int]string{1: "a"}},
	} {
		for _, x := range values {
			n, logged := newNode(t), new(journal)
			config := n.config()
			config.Logger = logged
			client, _ := n.serve(t, config, flag("f", rule(is(reference, "in", `"a"`))), flag("other", ""))
			for _, key := range []string{"f", "f", "other"} {
				equal(t, client.BoolDetails(key, user{Attributes: object{"x": x}}, true).Variant, "off")
			}
			equal(t, len(*logged), 1)
			mentions(t, errors.New((*logged)[0]), `cannot compare the attribute "x"; pass a string`)
		}
	}
}

func TestFailuresAreAllCountedInBoundedRows(t *testing.T) {
	n, logged := newNode(t), new(journal)
	config := n.config()
	config.Logger = logged
	client, _ := n.serve(t, config, everybody)
	client.StringValue("f", ana, "")
	client.IsEnabled("\xff", ana)
	counted := n.flush(t, client).Failures
	equal(t, map[failure]bool{counted[0]: true, counted[1]: true},
		map[failure]bool{{"f", "TYPE_MISMATCH", 1}: true, {"\uFFFD", "FLAG_NOT_FOUND", 1}: true})
	mentions(t, errors.New((*logged)[0]), "[code TYPE_MISMATCH flag f]")

	for i := 0; i < 2_000; i++ {
		client.IsEnabled(fmt.Sprint(i), ana)
	}
	total := 0
	for _, row := range n.flush(t, client).Failures {
		total += row.Count
	}
	equal(t, []int{total, len(*logged)}, []int{2_002, 1_000})
	n.mutex.Lock()
	defer n.mutex.Unlock()
	for _, r := range n.reports {
		equal(t, len(r.Failures) <= 200, true)
	}
}
