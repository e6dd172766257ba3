package bandera

import "log"

// A Logger receives the client's problems. A *slog.Logger is one. Each message is complete by itself;
// the arguments repeat its code and its flag as keys and values.
type Logger interface {
	Warn(message string, arguments ...any)
	Error(message string, arguments ...any)
}

// A plainLogger writes only the messages.
type plainLogger struct{ *log.Logger }

func (l plainLogger) Warn(message string, _ ...any)  { l.Print(message) }
func (l plainLogger) Error(message string, _ ...any) { l.Print(message) }

func (c *Config) logger() Logger {
	switch {
	case c.Logger != nil:
		return c.Logger
	case c.ErrorLog != nil:
		return plainLogger{c.ErrorLog}
	default:
		return plainLogger{log.Default()}
	}
}
