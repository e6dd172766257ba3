//go:build go1.21

package tests

import (
	"log/slog"

	bandera "bandera.example/sdk"
)

var _ bandera.Logger = (*slog.Logger)(nil)
