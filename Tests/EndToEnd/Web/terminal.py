"""Runs a command in a pseudo-terminal, and emulates its screen."""

import os
import select
import subprocess
import termios

import pyte

from cluster import wait_until


class Terminal:
    def __init__(self, *arguments, **redirected):
        self.master, self.slave = os.openpty()
        self.mode = termios.tcgetattr(self.slave)
        self.screen = pyte.Screen(80, 24)
        self.stream = pyte.ByteStream(self.screen)
        self.output = b""
        self.resize(24, 80)
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), self.slave) | redirected
        environment = os.environ | {"TERM": "xterm"}
        self.process = subprocess.Popen(["bandera", *arguments], env=environment, preexec_fn=os.setpgrp, **streams)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        print(self.text())
        os.close(self.master)
        os.close(self.slave)

    def resize(self, rows, columns):
        self.screen.resize(rows, columns)
        termios.tcsetwinsize(self.slave, (rows, columns))

    def press(self, key):
        os.write(self.master, key)

    def text(self):
        while select.select([self.master], [], [], 0)[0]:
            data = os.read(self.master, 65536)
            self.output += data
            self.stream.feed(data)
        return "\n".join(self.screen.display)

    def shows(self, text):
        wait_until(lambda: text in self.text(), 60)

    def is_restored(self):
        self.text()
        is_main_screen = self.output.count(b"\x1b[?1049h") == self.output.count(b"\x1b[?1049l")
        return is_main_screen and not self.screen.cursor.hidden and termios.tcgetattr(self.slave) == self.mode
