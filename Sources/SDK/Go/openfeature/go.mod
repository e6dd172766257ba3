module bandera.example/sdk/openfeature

go 1.25.0

require (
	bandera.example/sdk v0.5.0
	github.com/open-feature/go-sdk v1.17.2
)

replace bandera.example/sdk => ../
