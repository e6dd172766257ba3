# Functions of the test suites in Python. Sourced by a script that has set $here, never run.
# shellcheck shell=bash

source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
source "$root/cluster/lib/machine.sh"
source "$root/cluster/lib/python.sh"
PATH="$PATH:/usr/sbin"

# Installs Debian packages without starting their services, which Debian does unless policy-rc.d forbids it.
install_stopped() (
    local policy=/usr/sbin/policy-rc.d package
    if (($# && EUID == 0)) && [[ ! -e "$policy" ]]; then
        trap 'rm -f /usr/sbin/policy-rc.d' EXIT
        printf '#!/bin/sh\nexit 101\n' >"$policy"
        chmod +x "$policy"
    fi
    install_packages "$@" >/dev/null
    for package in "${@%-light}"; do
        if ((EUID == 0)) && [[ -e "/etc/init.d/$package" ]]; then update-rc.d "$package" disable; fi
    done
)

# Installs the Debian packages in $missing and the suite's requirements. With --install, exits after the former.
install_suite() {
    mapfile -t -O "${#missing[@]}" missing < <(missing_python)
    install_stopped "${missing[@]}"
    [[ "${1:-}" != --install ]] || exit 0
    python="$(python_environment "$here/requirements.txt")"
}

require_cluster() {
    : "${BANDERA_WEB:?source the file env of the cluster first}"
    : "${BANDERA_HOME:?name the folder of the cluster}"
    # A killed node starts again with the program that it ran.
    BANDERA_BINARY="${BANDERA_BINARY:-$(command -v bandera)}"
    BANDERA_HOME="$(realpath "$BANDERA_HOME")"
    export BANDERA_BINARY BANDERA_HOME
}

# Runs pytest in a temporary folder. With BANDERA_TEST_PART=2/3, runs every third file, from the second on.
run_pytest() {
    local part="${BANDERA_TEST_PART:-1/1}" file index=0
    local -a others=()
    for file in "$here"/test_*.py; do
        ((index++ % ${part#*/} + 1 == ${part%/*})) || others+=("--ignore=$file")
    done
    folder="$(mktemp -d)"
    trap 'rm -rf "$folder"' EXIT
    export NO_PROXY=127.0.0.1,localhost
    cache_bytecode
    cd "$folder"
    "$python/bin/pytest" -q -rsfE --tb=short -p no:cacheprovider --durations=5 "${others[@]}" "$@"
}
