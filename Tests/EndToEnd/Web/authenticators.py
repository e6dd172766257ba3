"""An authenticator app in software."""

import base64
import hmac
import time


class App:
    """Makes the codes of a key (RFC 6238)."""

    def __init__(self, key):
        self.seed = base64.b32decode(key.replace(" ", ""))
        self.step = 0

    def code(self):
        """A code that it has not made before. Nodes accept that of the next step, too."""
        self.step = max(self.step + 1, int(time.time()) // 30)
        digest = hmac.digest(self.seed, self.step.to_bytes(8, "big"), "sha1")
        offset = digest[-1] & 15
        return f"{(int.from_bytes(digest[offset : offset + 4], 'big') & 0x7FFFFFFF) % 1_000_000:06}"
