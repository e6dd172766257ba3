package main

import (
	"encoding/json"
	"runtime"
	"syscall"
	"time"

	bandera "bandera.example/sdk"
)

// measure returns the processor time and the allocations of the whole process per evaluation.
func measure(client *bandera.Client, c *command) answer {
	users := make([]bandera.EvaluationContext, len(c.Contexts))
	for i, object := range c.Contexts {
		for name, value := range object {
			// A program has native numbers.
			if number, ok := value.(json.Number); ok {
				if integer, err := number.Int64(); err == nil {
					object[name] = int(integer)
				}
			}
		}
		users[i] = bandera.EvaluationContextOf(object)
	}
	if len(users) == 0 {
		users = []bandera.EvaluationContext{{}}
	}
	evaluate := func(rounds int) int {
		for round := 0; round < rounds; round++ {
			for i := range users {
				client.IsEnabled(c.Flag, users[i])
			}
		}
		return rounds * len(users)
	}

	end := time.Now().Add(time.Duration(c.Seconds * float64(time.Second)))
	startTime, startAllocations := spent()
	count := evaluate(1)
	for time.Now().Before(end) {
		count += evaluate(1 + 10_000/len(users))
	}
	endTime, endAllocations := spent()
	return answer{
		"nanoseconds": (endTime - startTime) / float64(count),
		"allocations": (endAllocations - startAllocations) / float64(count),
	}
}

func spent() (nanoseconds, allocations float64) {
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // It fails only for invalid arguments.
	return float64(usage.Utime.Nano() + usage.Stime.Nano()), float64(memory.Mallocs)
}
