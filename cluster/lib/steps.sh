# Named, timed steps, one after the other or side by side. Sourced after report.sh, never run.
# Never call these functions in a condition: bash would ignore set -e inside the steps.
# shellcheck shell=bash

# The steps that run, by name: when each began, and its process group if it has one.
declare -A step_starts=() step_groups=()

# Creates the folder of this run's logs, and arranges for the total to be printed at the end.
begin_steps() {
    logs="$root/.build/logs/$(date +%Y%m%d-%H%M%S)-$$"
    mkdir -p "$logs"
    mkfifo "$logs/ended"
    exec 7<>"$logs/ended"
    rm "$logs/ended"
    echo "Logs are in ${logs#"$root"/}"
    trap end_steps EXIT
}

log_of() {
    local name="${1//[^A-Za-z0-9_]/-}"
    echo "$logs/${name:0:100}.log"
}

# Runs a command in the foreground, where sudo can ask for a password, and sets $step_status.
# Prints its output if $verbose is set.
step() {
    step_starts[$1]=$SECONDS
    set +e
    if [[ -n "$verbose" ]]; then
        (set -e && "${@:2}") 2>&1 7>&- | tee "$(log_of "$1")"
    else
        (set -e && "${@:2}") >"$(log_of "$1")" 2>&1 7>&-
    fi
    step_status=$?
    set -e
    end_step "$1" "$step_status"
}

# A step whose failure ends the script.
required_step() {
    step "$@"
    ((step_status == 0)) || exit 1
}

end_step() {
    report_step "$1" "$2" $((SECONDS - ${step_starts[$1]})) "$(log_of "$1")"
    unset 'step_starts[$1]' 'step_groups[$1]'
}

# Runs a command for each name, so many at once.
side_by_side() {
    local lanes="$1" command="$2" name
    for name in "${@:3}"; do
        await_steps $((lanes - 1))
        step_starts[$name]=$SECONDS
        # A process group of its own, so that it can be ended with its children.
        set -m
        (
            trap 'echo "$? $name" >&7' EXIT
            ("$command" "$name") 7>&-
        ) </dev/null >"$(log_of "$name")" 2>&1 &
        set +m
        step_groups[$name]=$!
    done
    await_steps 0
}

# Waits until at most so many steps run.
await_steps() {
    local name status
    while ((${#step_starts[@]} > $1)); do
        read -r status name <&7
        end_step "$name" "$status"
    done
}

# Ends the steps that still run, prints the total, and exits with the result.
end_steps() {
    local status=$? group name
    for group in "${step_groups[@]}"; do kill -TERM -- "-$group" 2>/dev/null || true; done
    wait
    for name in "${!step_starts[@]}"; do end_step "$name" 1; done
    report_total "$status" || exit 1
}
