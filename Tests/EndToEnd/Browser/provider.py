"""An identity provider on loopback, and a cluster of one node that uses it. Both serve HTTPS."""

import json
import logging
import subprocess
import threading
from contextlib import contextmanager, suppress

import flask
import oidc_provider_mock
import requests
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from joserfc import jwk, jws, jwt
from werkzeug.serving import make_server

from cluster import HOME, HOST, PORT_BASE, WEB_TOKEN, Client, wait_until

SITE = f"https://{HOST}:{PORT_BASE + 204}"
CA, CERTIFICATE, KEY = (str(HOME / "certificates" / f"{name}.pem") for name in ("ca", "node-1", "node-1-key"))


class TrustingClient(Client):
    def request(self, method, url, **options):
        return super().request(method, url, verify=CA, **options)


class Provider:
    """oidc-provider-mock, with a check of PKCE.

    It signs with RS256. If a test sets `claims`, they change the ID token, and `signer` signs it with ES256.
    `user_info` then changes the answer of UserInfo.
    """

    def __init__(self):
        self.key = self.signer = jwk.ECKey.generate_key("P-256")
        self.claims = None
        self.user_info, self.asked = {}, {}
        app = oidc_provider_mock.app(require_client_registration=True, require_nonce=True)
        app.before_request(self.check_challenge)
        app.after_request(self.change_token)
        logging.getLogger("werkzeug").setLevel(logging.ERROR)
        self.server = make_server(HOST, 0, app, threaded=True, ssl_context=(CERTIFICATE, KEY))
        self.url = f"https://{HOST}:{self.server.port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def check_challenge(self):
        request = flask.request
        if request.path == "/oauth2/authorize" and request.method == "GET":
            self.asked = request.args.to_dict()
            # The mock's own page loads a stylesheet from the internet.
            return '<form method="post"><input name="sub"><button>Authorize</button></form>'
        if request.path == "/oauth2/token":
            assert self.asked["code_challenge_method"] == "S256"
            assert self.asked["code_challenge"] == create_s256_code_challenge(request.form["code_verifier"])

    def change_token(self, response):
        body = response.get_json(silent=True)
        if self.claims is None or not body:
            return response
        if flask.request.path == "/userinfo":
            body |= self.user_info
        if "keys" in body:
            body["keys"].append(self.key.as_dict(private=False))
        if "id_token" in body:
            claims = json.loads(jws.extract_compact(body["id_token"].encode()).payload)
            body["id_token"] = jwt.encode({"alg": "ES256"}, claims | self.claims, self.signer)
        response.set_data(json.dumps(body))
        return response


@contextmanager
def node(provider, folder):
    """Runs the node. All organizations but globex trust the provider's certificate."""
    callback = {"redirect_uris": [f"{SITE}/panel/sign-in/sso/{name}" for name in ("acme", "trusting", "named")]}
    client = TrustingClient().post(f"{provider.url}/oauth2/clients", json=callback).json()
    (folder / "secret").write_text(client["client_secret"] + "\n")
    common = {"issuer": provider.url, "client_id": client["client_id"], "client_secret_file": "secret"}
    providers = [
        common | {"organization": "acme", "ca": CA},
        common | {"organization": "globex"},
        common | {"organization": "trusting", "ca": CA, "assume_verified_email": True},
        common | {"organization": "named", "ca": CA, "claim": "preferred_username"},
    ]
    tls = {"certificate": CERTIFICATE, "key": KEY}
    configuration = json.loads((HOME / "node-1.json").read_text()) | {
        "members": [{"id": 1, "region": "MX", "peer": f"{HOST}:{PORT_BASE + 104}", "client": f"{HOST}:{PORT_BASE + 4}"}],
        "tls": tls | {"ca": CA},
        "web": tls | {"address": SITE.removeprefix("https://"), "identity_providers": providers},
    }
    (folder / "node.json").write_text(json.dumps(configuration))
    (folder / configuration["data"]).mkdir(mode=0o700)

    def is_ready():
        with suppress(requests.ConnectionError):
            return TrustingClient().post(f"{SITE}/panel/sign-in", data={"token": WEB_TOKEN}, allow_redirects=False).ok

    with subprocess.Popen(["bandera", "node", "--config", folder / "node.json", "--initialize"]) as process:
        try:
            wait_until(is_ready, 30)
            yield
        finally:
            process.terminate()
