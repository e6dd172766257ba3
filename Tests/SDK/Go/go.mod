module bandera.example/sdk/tests

go 1.19

require bandera.example/sdk v0.5.0

replace bandera.example/sdk => ../../../Sources/SDK/Go
