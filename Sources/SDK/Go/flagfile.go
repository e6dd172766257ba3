package bandera

import (
	"bytes"
	"os"
	"time"

	"bandera.example/sdk/internal/files"
)

const (
	flagFileInterval = time.Second
	// Within this time, a file system can give two writes the same modification time.
	modificationTimeResolution = 2 * time.Second
)

// A flagFile gives a client the flags of a file, again whenever the file changes.
type flagFile struct {
	client      *Client
	path        string
	environment string

	settled os.FileInfo // Describes the file that has text, or is nil if that is uncertain.
	text    []byte
}

func (c *Client) watchFile(config Config) error {
	file := &flagFile{client: c, path: config.FlagFile, environment: config.Environment}
	if err := file.load(); err != nil {
		return err
	}
	c.spawn(func() {
		for sleep(c.ctx, flagFileInterval) {
			if err := file.load(); err != nil {
				c.tell(Failed, err)
			} else {
				c.resolve(ErrInvalidConfig) // The file can have its last valid text again.
			}
		}
	})
	return nil
}

func (f *flagFile) load() *Error {
	info, err := os.Stat(f.path)
	if old := f.settled; err == nil && old != nil &&
		os.SameFile(info, old) && info.Size() == old.Size() && info.ModTime().Equal(old.ModTime()) {
		return nil
	}
	f.settled = nil
	isSettled := err == nil && time.Since(info.ModTime()) > modificationTimeResolution
	if err := f.read(); err != nil {
		return invalid("FlagFile (BANDERA_FLAG_FILE) "+f.path, err)
	}
	if isSettled {
		f.settled = info
	}
	return nil
}

func (f *flagFile) read() error {
	text, err := files.ReadText(f.path, files.FlagFileBytesMax)
	if err != nil || f.text != nil && bytes.Equal(text, f.text) {
		return err
	}
	update, err := files.ParseFlags(text, f.environment)
	if err != nil {
		return err
	}
	f.text, update.Revision = text, f.client.view.Load().revision()+1
	f.client.publish(update, "", func(v *view) { v.state = StateLive }, ErrInvalidConfig)
	return nil
}
