module bandera.example/sdk

go 1.19
