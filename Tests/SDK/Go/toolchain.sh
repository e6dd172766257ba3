# How the scripts of this folder call Go. Sourced, never run.
# shellcheck shell=bash

tests="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
root="$(cd "$tests/../../.." && pwd)"
output="$root/.build/go"

# Nothing is downloaded, and nothing is written outside .build.
export GOPROXY=off GOFLAGS="-mod=mod -buildvcs=false" GOTOOLCHAIN=local GOWORK=off
export GOCACHE="$output/cache" GOPATH="$output/path"

# Builds a package, with the race detector if BANDERA_RACE is 1, and replaces the shell by it.
# Further arguments go to the program.
build_and_run() {
    local program="$output/${1##*/}" options=()
    if [[ "${BANDERA_RACE:-}" == 1 ]]; then
        program+=-race
        options=(-race)
    fi
    mkdir -p "$output"
    (cd "$tests" && flock "$output/lock" go build "${options[@]}" -o "$program" "$1") >&2
    exec "$program" "${@:2}"
}
