# Variables and functions that all scripts share. Sourced, never run.
# shellcheck shell=bash

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
jobs="${JOBS:-$(nproc)}"

fail() {
    printf '%s: %s\n' "${0#"$root"/}" "$*" >&2
    exit 1
}

# Runs the command after the first argument. If it fails, shows its output and fails with that argument.
quietly() {
    local output
    output="$("${@:2}" 2>&1)" && return
    printf '%s\n' "$output" >&2
    fail "$1"
}

# Prints the kind of build of a bandera; nothing for versions that do not report it.
build_kind() { "$1" --version 2>&1 | sed -n 's/^build: //p'; }

refuse_development_build() {
    [[ "$(build_kind "$1")" != development || "${BANDERA_MEASURE_DEVELOPMENT:-}" == 1 ]] ||
        fail "$1 is a development build, which is several times slower: set BANDERA_BINARY to the program of" \
            "BANDERA_OPTIMIZE=all cluster/build, or set BANDERA_MEASURE_DEVELOPMENT=1"
}

# Prints the comment at the top of the running script: that is its help.
usage() {
    sed -n '2,/^[^#]/ { s/^# \{0,1\}//p; }' "$0"
}

bad_usage() {
    printf '%s: %s\n\n' "${0#"$root"/}" "$*" >&2
    usage >&2
    exit 2
}
