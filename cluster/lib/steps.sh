# Named, timed steps; the first that fails is named at the end. Sourced, never run.
# shellcheck shell=bash

step_name=""
step_started=0
ahead_pid=""
ahead_log=""

# Ends the step before and begins one. Under set -e whatever fails until the next one is its failure.
step() {
    end_step
    step_name="$1"
    step_started=$SECONDS
    printf '\n== %s\n' "$step_name"
}

end_step() {
    [[ -z "$step_name" ]] || printf '== %s: %d s\n' "$step_name" "$((SECONDS - step_started))"
    step_name=""
}

# Starts work that a later step needs. It has the lowest priority, so it uses only idle processors.
start_ahead() {
    ahead_log="$(mktemp)"
    # A process group of its own, so that it can be ended with its children.
    set -m
    (
        # Not nice: the threads of swift build reset it.
        pid=$BASHPID
        chrt --idle --pid 0 "$pid" || true
        "$@"
    ) </dev/null >"$ahead_log" 2>&1 &
    ahead_pid=$!
    set +m
}

# Waits until that work has ended and its files are on the disk. Unlike wait, it works in a subshell.
await_quiet_disk() {
    tail --pid="$ahead_pid" -f /dev/null
    sync --file-system "$root"
}

# Waits for that work, prints its output and returns its status.
finish_ahead() {
    local status=0
    wait "$ahead_pid" || status=$?
    cat "$ahead_log"
    rm "$ahead_log"
    ahead_pid=""
    return "$status"
}

report_failure() {
    local status=$?
    if [[ -n "$ahead_pid" ]]; then
        kill -INT -- "-$ahead_pid" 2>/dev/null || true
        rm -f "$ahead_log"
    fi
    ((status == 0)) || [[ -z "$step_name" ]] ||
        printf '\n== FAILED after %d s: %s (status %d)\n' \
            "$((SECONDS - step_started))" "$step_name" "$status" >&2
}
trap report_failure EXIT
