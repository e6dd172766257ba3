# The SDK tokens, and the link of the example shop. Sourced after nodes.sh, never run.
# shellcheck shell=bash

# Prints a text field of the JSON that bandera writes, which has one field per line.
json_text() { sed -n "s/^ *\"$1\": \"\(.*\)\",\{0,1\}\$/\1/p"; }

# Creates the token of the example services once. The name of a token whose file was deleted is still in use.
make_sdk_token() {
    [[ ! -s "$home/service-token" ]] || return 0
    "$program" token create "example-service-$(date +%s)" --role server_sdk --no-expiry -o json |
        (umask 077 && json_text secret >"$home/service-token")
}

# Quotas or approvals can reject these changes. The cluster works without them.
prepare_examples() {
    make_sdk_token || echo "BANDERA_SDK_TOKEN is empty: run cluster/up again" >&2
    echo "export BANDERA_SDK_TOKEN=\"$(<"$home/service-token")\"" >>"$home/env"
}

shop_link() {
    local id
    local -a options=()
    for id in $(node_ids); do options+=(--url "http://$(web_address "$id")"); done
    "$program" example shop "${options[@]}" --token-file "$home/shop-token" -o table ||
        echo "The example shop has no token: run cluster/up again" >&2
}
