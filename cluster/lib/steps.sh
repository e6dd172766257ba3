# Named, timed steps, one after the other or side by side. Sourced after report.sh, never run.
# Never call these functions in a condition: bash would ignore set -e inside the steps.
# shellcheck shell=bash

# The steps that run, by name: when each began, and its process group if it has one.
declare -A step_starts=() step_groups=()
# Those of them that take a lane of side_by_side.
declare -A lane_steps=()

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
    end_step "$1" "$step_status" "$SECONDS"
}

# A step whose failure ends the script.
required_step() {
    step "$@"
    ((step_status == 0)) || exit 1
}

# The arguments are the step's name, its exit status, and when it ended.
end_step() {
    report_step "$1" "$2" $(($3 - ${step_starts[$1]})) "$(log_of "$1")"
    unset 'step_starts[$1]' 'step_groups[$1]' 'lane_steps[$1]'
}

# Starts a command in the background. The arguments are its niceness, the command, and the step's name.
start_step() {
    local name="$3"
    step_starts[$name]=$SECONDS
    # A process group of its own, so that it can be ended with its children.
    set -m
    (
        trap 'echo "$? $SECONDS $name" >&7' EXIT
        (($1 <= $(nice))) || renice --priority "$1" "$BASHPID" >/dev/null
        ("$2" "$name") 7>&-
    ) </dev/null >"$(log_of "$name")" 2>&1 &
    set +m
    step_groups[$name]=$!
}

# Starts a command for each name with a low priority, so that it uses the CPU while other steps wait.
in_spare_time() {
    local name
    for name in "${@:2}"; do start_step 10 "$1" "$name"; done
}

# Runs a command for each name, so many at once, and waits for all steps.
side_by_side() {
    local lanes="$1" command="$2" name
    for name in "${@:3}"; do
        while ((${#lane_steps[@]} >= lanes)); do await_step; done
        lane_steps[$name]=1
        start_step 0 "$command" "$name"
    done
    while ((${#step_starts[@]})); do await_step; done
}

await_step() {
    local status ended name
    read -r status ended name <&7
    end_step "$name" "$status" "$ended"
}

# Ends the steps that still run, prints the total, and exits with the result.
end_steps() {
    local status=$? group name
    while read -r -t 0 <&7; do await_step; done
    for group in "${step_groups[@]}"; do kill -TERM -- "-$group" 2>/dev/null || true; done
    wait
    for name in "${!step_starts[@]}"; do end_step "$name" 1 "$SECONDS"; done
    report_total "$status" || exit 1
}
