// Package bandera evaluates the feature flags of a Bandera cluster in memory.
//
// A [Client] receives all flags of one environment, and then every change. An evaluation makes no
// network call, never waits and never fails: without a value, it returns the caller's default.
//
//	flags, err := bandera.FromEnvironment()
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer flags.Close()
//	if _, err := flags.WaitUntilReady(ctx); err != nil {
//		log.Print(err) // Evaluations return their defaults until a node answers.
//	}
//	if flags.IsEnabled("forecasts", bandera.EvaluationContext{TargetingKey: "ana"}) {
//		showForecasts()
//	}
//
// In tests, [NewInMemory] returns a client without a cluster.
package bandera

// Version is the version of this SDK.
const Version = "0.5.0"
