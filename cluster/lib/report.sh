# The output of cluster/test, which is read from the log of each step. Sourced, never run.
# shellcheck shell=bash

failed_steps=()
skips=()
total_tests=0

# Prints the line of a step, and details if it failed. The arguments are its name, exit status, seconds and log.
report_step() {
    local result=passed tests line
    tests="$(count_tests "$4")"
    total_tests=$((total_tests + tests))
    while IFS= read -r line; do skips+=("$1: $line"); done < <(skips_in "$4")
    if (($2)); then
        result=FAILED
        failed_steps+=("$1")
    elif ((tests == 0)) && grep -aq '^SKIPPED' "$4"; then
        result=skipped
    fi
    report_line "$result" "$1" "$3" "$tests"
    [[ "$result" == FAILED && -z "$verbose" ]] || return 0
    failures_in "$4" | cut -c 1-300 | sed 's/^/    /'
    echo "    The whole log is ${4#"$root"/}"
}

report_line() {
    printf '%-8s %-18s %5d s' "$1" "$2" "$3"
    case "$4" in
        0) echo ;;
        1) printf ' %6d test\n' "$4" ;;
        *) printf ' %6d tests\n' "$4" ;;
    esac
}

# Lists the skipped tests and prints the total. Fails if a step failed, or if the argument is not 0.
report_total() {
    ((${#skips[@]} == 0)) || { printf '\nSkipped:\n' && printf '  %s\n' "${skips[@]}"; }
    echo
    if (($1 == 0 && ${#failed_steps[@]} == 0)); then
        report_line passed Total "$SECONDS" "$total_tests"
    else
        echo "$(report_line FAILED Total "$SECONDS" "$total_tests"); failed: ${failed_steps[*]:-cluster/test}"
        return 1
    fi
}

# Adds up the summaries of Swift Testing and pytest, and the lines "TESTS: N" of scripts.
count_tests() {
    awk '/^[^ ]+ Test run with [0-9]+ test/ { count += $5 }
        /^TESTS: [0-9]+$/ { count += $2 }
        /^[0-9]+ [a-z]+.* in [0-9.]+s/ { for (i = 2; i <= NF; i++) if ($i ~ /^(passed|failed)/) count += $(i - 1) }
        END { print count + 0 }' "$1"
}

# The skips of scripts, pytest and Swift Testing, with their reasons.
skips_in() {
    local large='skipped: "only with BANDERA_TEST_SIZE=full"' count
    if count="$(grep -ac "$large" "$1")"; then echo "$count large tests run only with BANDERA_TEST_SIZE=full"; fi
    sed -nE -e "/$large/d" -e 's/^SKIPPED: //p' \
        -e 's/^SKIPPED \[1\] ([^:]*\/)?//p' \
        -e 's/^SKIPPED \[([0-9]+)\] ([^:]*\/)?/\1 tests at /p' \
        -e 's/^[^ ]+ ((Test|Suite) .*) skipped(: .*|\.)$/\1\3/p' "$1"
}

# The first failures that pytest, Swift Testing, a compiler or a check reports, and the last lines.
failures_in() {
    awk -v last="$(wc -l <"$1")" '/^=+ / { report = /FAILURES|ERRORS/ }
        NR > last - 15 || ((report || /^(✘|↳|DIFFERS|FAILED)|error: /) && shown++ < 80)' "$1"
}

# Runs a command that prints no summary, and counts it as one test.
counted() {
    echo "TESTS: 1"
    "$@"
}
