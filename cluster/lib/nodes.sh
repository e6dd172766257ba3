# Three node processes in one folder: what they are configured with, and their lives.
# Sourced after common.sh, never run. Expects $program, the built bandera.
# shellcheck shell=bash

cluster_name=bandera-dev
regions=(MX CO AR)
home="${BANDERA_HOME:-$root/.bandera}"
port_base="${BANDERA_PORT_BASE:-7000}"
patience_seconds=30

client_address() { echo "127.0.0.1:$((port_base + $1))"; }
peer_address() { echo "127.0.0.1:$((port_base + 100 + $1))"; }
web_address() { echo "127.0.0.1:$((port_base + 200 + $1))"; }
node_ids() { seq "${#regions[@]}"; }

prepare_home() {
    [[ "$port_base" =~ ^[0-9]{1,5}$ ]] && ((port_base >= 1024 && port_base <= 65000)) ||
        fail "BANDERA_PORT_BASE must be from 1024 to 65000, not '$port_base'"
    mkdir -p "$home"
    home="$(cd "$home" && pwd)"
    # Two at once would start every node twice. The nodes do not inherit the lock.
    exec 9>"$home/lock"
    flock -n 9 || fail "another cluster/up is at work in $home"
}

# MARK: Certificates

make_certificates() {
    local folder="$home/certificates" id
    if [[ ! -e "$folder/ca.pem" ]]; then
        certificate init --cluster "$cluster_name"
    fi
    for id in $(node_ids); do
        [[ -e "$folder/node-$id.pem" ]] ||
            certificate issue node "$id" --host localhost --host 127.0.0.1
    done
    [[ -e "$folder/operator-dev.pem" ]] || certificate issue operator dev
}

certificate() {
    "$program" certificates "$@" --directory "$home/certificates" --days 3650 >/dev/null
}

# Creates a secret for HTTP clients: "web" has the operator's permissions, "metrics" only reads /metrics.
make_token() {
    [[ -s "$home/$1-token" ]] || (umask 077 && head -c 32 /dev/urandom | sha256sum | cut -d " " -f 1 >"$home/$1-token")
}

token_hash() { tr -d '\n' <"$home/$1-token" | sha256sum | cut -d ' ' -f 1; }

# MARK: Configuration

config_of() { echo "$home/node-$1.json"; }

print_config() {
    local id member separator=""
    id="$1"
    printf '{"cluster": "%s", "node": %d, "data": "data-%d",\n "members": [' \
        "$cluster_name" "$id" "$id"
    for member in $(node_ids); do
        printf '%s\n  {"id": %d, "region": "%s", "peer": "%s", "client": "%s"}' "$separator" \
            "$member" "${regions[member - 1]}" "$(peer_address "$member")" "$(client_address "$member")"
        separator=","
    done
    printf '],\n "tls": {"ca": "certificates/ca.pem", "certificate": "certificates/node-%d.pem",' "$id"
    printf ' "key": "certificates/node-%d-key.pem"},\n' "$id"
    printf ' "tokens": [{"sha256": "%s", "identity": "spiffe://%s/operator/dev"}],\n' \
        "$(token_hash web)" "$cluster_name"
    printf ' "web": {"address": "%s", "drill_reports": "drills", "metrics_token_sha256": "%s"},\n "drills": true}\n' \
        "$(web_address "$id")" "$(token_hash metrics)"
}

# What print_config gave last. The user may edit the configuration itself.
original_of() { echo "$home/.node-$1.json"; }

is_config_current() {
    [[ -e "$(config_of "$1")" ]] || return 1
    print_config "$1" | cmp -s - "$(config_of "$1")" || print_config "$1" | cmp -s - "$(original_of "$1")"
}

write_config() {
    local config
    config="$(config_of "$1")"
    if ! is_config_current "$1"; then
        if [[ -e "$config" ]] && ! cmp -s "$config" "$(original_of "$1")"; then
            mv "$config" "$config.old"
            echo "Node $1 has another BANDERA_PORT_BASE or version; its former configuration is in $config.old"
        fi
        print_config "$1" >"$config"
    fi
    print_config "$1" >"$(original_of "$1")"
}

# Nodes that run must not be configured differently from those that are about to join them.
write_configs() {
    local id
    for id in $(node_ids); do
        if is_running "$id" && ! is_config_current "$id"; then
            fail "node $id runs with another BANDERA_PORT_BASE or version: cluster/up --stop comes first"
        fi
    done
    for id in $(node_ids); do
        write_config "$id"
        install -d -m 700 "$home/data-$id"
    done
}

# Lets the panel show the reports that `bandera drill run` saves.
link_drill_reports() {
    [[ -e "$home/drills" || -L "$home/drills" ]] ||
        ln -s "${XDG_STATE_HOME:-${HOME:-}/.local/state}/bandera/drills" "$home/drills"
}

# A file to source, after which bandera needs no flags.
write_environment() {
    local id endpoints="" urls=""
    for id in $(node_ids); do
        endpoints+="${endpoints:+,}$(client_address "$id")"
        urls+="${urls:+,}http://$(web_address "$id")"
    done
    # The link gives the program its usual name, and the next start finds it.
    mkdir -p "$home/bin"
    [[ "$program" -ef "$home/bin/bandera" ]] || ln -sfn "$program" "$home/bin/bandera"
    # It has a token.
    install -m 600 /dev/null "$home/env"
    cat >"$home/env" <<ENV
export PATH="$home/bin:\$PATH"
export BANDERA_ENDPOINTS="$endpoints"
export BANDERA_CLUSTER="$cluster_name"
export BANDERA_CA="$home/certificates/ca.pem"
export BANDERA_CERTIFICATE="$home/certificates/operator-dev.pem"
export BANDERA_KEY="$home/certificates/operator-dev-key.pem"
export BANDERA_ENVIRONMENT="acme/production"
export BANDERA_WEB="http://$(web_address 1)"
export BANDERA_NODE_URLS="$urls"
export BANDERA_WEB_TOKEN="$(<"$home/web-token")"
ENV
    # shellcheck source=/dev/null
    source "$home/env"
}

# MARK: Processes

pid_of() { cat "$home/node-$1.pid" 2>/dev/null || true; }

# Whether the process of the pid file is this node: a pid may since belong to somebody else.
is_running() {
    local pid
    pid="$(pid_of "$1")"
    [[ "$pid" =~ ^[0-9]+$ ]] || return 1
    tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline" | grep -qxF -- "$(config_of "$1")"
}

is_listening() { (exec 3<>"/dev/tcp/${1%:*}/${1##*:}") 2>/dev/null; }

# Every port is looked at before the first node starts: a refusal leaves nothing behind.
check_ports() {
    local id address
    for id in $(node_ids); do
        if is_running "$id"; then continue; fi
        for address in "$(client_address "$id")" "$(peer_address "$id")" "$(web_address "$id")"; do
            if is_listening "$address"; then
                fail "$address is in use: end what listens there, or set BANDERA_PORT_BASE"
            fi
        done
    done
}

start_node() {
    local id="$1"
    local -a options=()
    if is_running "$id"; then return; fi
    # Said once, when there has never been a node: a folder that was lost later must not pass for new.
    [[ -e "$home/initialized" ]] || options+=(--initialize)
    setsid "$program" node --config "$(config_of "$id")" "${options[@]}" \
        >>"$home/node-$id.log" 2>&1 </dev/null 9>&- &
    echo "$!" >"$home/node-$id.pid"
}

# Succeeds once there is a leader that every other node follows, and all are healthy.
is_up() {
    local status
    status="$("$program" cluster status --timeout 1s -o json 2>/dev/null)" || return 1
    grep -Eq '"leader": [0-9]' <<<"$status" &&
        (($(grep -c '"role": "follower"' <<<"$status") == ${#regions[@]} - 1)) &&
        (($(grep -c '"health": "healthy"' <<<"$status") == ${#regions[@]}))
}

wait_until_up() {
    local id
    local deadline=$((SECONDS + patience_seconds))
    until is_up; do
        for id in $(node_ids); do
            is_running "$id" || fail "node $id stopped; $home/node-$id.log ends with:
$(tail -n 5 "$home/node-$id.log")"
        done
        ((SECONDS < deadline)) ||
            fail "the nodes found no leader in $patience_seconds s: look at $home/node-*.log"
        sleep 0.1
    done
}

start_cluster() {
    local id
    check_ports
    make_certificates
    make_token web
    make_token metrics
    write_configs
    link_drill_reports
    write_environment
    # With BANDERA_BINARY, the caller decides which nodes change their version.
    [[ -n "${BANDERA_BINARY:-}" ]] || stop_other_builds
    for id in $(node_ids); do start_node "$id"; done
    wait_until_up
    touch "$home/initialized"
    quietly "cannot load the example" "$program" example load --with-activity
}

stop_other_builds() {
    local id
    for id in $(node_ids); do
        if is_running "$id" && [[ ! "/proc/$(pid_of "$id")/exe" -ef "$program" ]]; then
            echo "Restarting the nodes, which run another build"
            stop_cluster >/dev/null
        fi
    done
}

stop_cluster() {
    local id
    local -a running=()
    for id in $(node_ids); do
        if is_running "$id"; then
            running+=("$id")
            kill -TERM "$(pid_of "$id")"
        fi
    done
    for id in "${running[@]}"; do stop_node "$id"; done
    rm -f "$home"/node-*.pid
    if ((${#running[@]})); then
        echo "Stopped ${#running[@]} nodes; their data stays in $home"
    else
        echo "No node of $home was running"
    fi
}

# A node that ignores SIGTERM is killed: it loses nothing by that, but somebody should know.
stop_node() {
    local id="$1"
    local deadline=$((SECONDS + patience_seconds))
    while is_running "$id"; do
        if ((SECONDS >= deadline)); then
            echo "node $id did not stop in $patience_seconds s and is killed" >&2
            kill -KILL "$(pid_of "$id")"
            deadline=$((SECONDS + patience_seconds))
        fi
        sleep 0.1
    done
}
