# The SDK tokens, and the link of the example shop. Sourced after nodes.sh, never run.
# shellcheck shell=bash

# Prints a text field of the JSON that bandera writes, which has one field per line.
json_text() { sed -n "s/^ *\"$1\": \"\(.*\)\",\{0,1\}\$/\1/p"; }

# Creates the file NAME-token once, for a role: NAME ROLE.
make_sdk_token() {
    [[ ! -s "$home/$1-token" ]] || return 0
    # The name of a token whose file was deleted is still in use.
    "$program" token create "example-$1-$(date +%s)" --role "$2" --no-expiry -o json |
        (umask 077 && json_text secret >"$home/$1-token")
}

# Lets the page of one node fail over to the others. Keeps the origins that are allowed already.
allow_shop_origins() {
    local id origin listed
    local -a origins missing=() options=()
    listed="$("$program" environment list -o json | sed -n "\|\"id\": \"$BANDERA_ENVIRONMENT\"|,/}/p")" || return
    IFS=", " read -ra origins <<<"$(json_text web_origins <<<"$listed")"
    for id in $(node_ids); do
        origin="http://$(web_address "$id")"
        [[ " ${origins[*]} " == *" $origin "* ]] || missing+=("$origin")
    done
    ((${#missing[@]})) || return 0
    for origin in "${origins[@]}" "${missing[@]}"; do options+=(--web-origin "$origin"); done
    "$program" environment put "$BANDERA_ENVIRONMENT" "${options[@]}" --reason "example shop" >/dev/null
}

# Quotas or approvals can reject these changes. The cluster works without them.
prepare_examples() {
    make_sdk_token service server_sdk || echo "BANDERA_SDK_TOKEN is empty: run cluster/up again" >&2
    echo "export BANDERA_SDK_TOKEN=\"$(<"$home/service-token")\"" >>"$home/env"
    make_sdk_token shop client_sdk || echo "The example shop has no token: run cluster/up again" >&2
    allow_shop_origins || echo "The example shop cannot fail over to other nodes" >&2
}

# The token is in the fragment, which browsers do not send.
shop_link() {
    local id address ports=""
    for id in $(node_ids); do
        address="$(web_address "$id")"
        ports+="${ports:+,}${address##*:}"
    done
    echo "http://$(web_address 1)/shop/#ports=$ports&token=$(<"$home/shop-token")"
}
