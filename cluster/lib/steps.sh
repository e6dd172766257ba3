# Named, timed steps, one after the other or side by side. Sourced, never run.
# shellcheck shell=bash

# The steps that run, by name: when each began, and its process group if it has one.
declare -A step_starts=() step_groups=()
step_results=()
step_failures=()
step_folder=""

# Runs a command as a step. Under set -e, its failure ends the script.
step() {
    printf '\n== %s\n' "$1"
    step_starts[$1]=$SECONDS
    "${@:2}"
    end_step "$1" ""
}

end_step() {
    step_results+=("$(printf '%5d s  %s%s' $((SECONDS - ${step_starts[$1]})) "$1" "$2")")
    echo "== ${step_results[-1]}"
    unset "step_starts[$1]" "step_groups[$1]"
}

# Runs a command for each name, so many at once. Prints the output of each when it ends.
# Fails at the end if one of them failed.
side_by_side() {
    local lanes="$1" command="$2" name
    step_folder="$(mktemp -d)"
    mkfifo "$step_folder/ended"
    exec 7<>"$step_folder/ended"
    for name in "${@:3}"; do
        await_steps $((lanes - 1))
        printf '\n== %s starts\n' "$name"
        step_starts[$name]=$SECONDS
        # A process group of its own, so that it can be ended with its children.
        set -m
        (
            trap 'echo "$name $?" >&7' EXIT
            ("$command" "$name") </dev/null >"$step_folder/$name" 2>&1 7>&-
        ) &
        set +m
        step_groups[$name]=$!
    done
    await_steps 0
    [[ "${step_results[*]}" != *FAILED* ]]
}

# Waits until at most so many steps run.
await_steps() {
    local name status
    while ((${#step_starts[@]} > $1)); do
        read -r name status <&7
        printf '\n== %s\n' "$name"
        cat "$step_folder/$name"
        if ((status == 0)); then
            end_step "$name" ""
        else
            step_failures+=("$name:" "$(failures_in "$step_folder/$name")")
            end_step "$name" ": FAILED"
        fi
    done
}

# The lines of a suite's output that name its first failed tests, or else its last lines.
failures_in() {
    { grep -aE -m 10 '^(ERROR |E   [^ ]|✘)|\.py:[0-9]+: in test_' "$1" || tail -n 10 "$1"; } | cut -c 1-300
}

# Ends the steps that still run, and prints what failed, and the time and the result of each step.
report_steps() {
    local status=$? group name
    for group in "${step_groups[@]}"; do kill -TERM -- "-$group" 2>/dev/null || true; done
    wait
    for name in "${!step_starts[@]}"; do
        end_step "$name" ": FAILED" >/dev/null
        ((status != 0)) || status=1
    done
    [[ -z "$step_folder" ]] || rm -rf "$step_folder"
    ((${#step_results[@]})) || return 0
    printf '\n'
    printf '%s\n' "${step_failures[@]}" "${step_results[@]}"
    if ((status == 0)); then echo "Everything passed in $SECONDS s"; else echo "FAILED after $SECONDS s" >&2; fi
}
trap report_steps EXIT
