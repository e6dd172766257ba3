# Functions of the test suites in Python. Sourced by a script that has set $here, never run.
# shellcheck shell=bash

source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
source "$root/cluster/lib/machine.sh"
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

# Installs the Debian packages in $missing and the suite's requirements. With --install, exits afterwards.
install_suite() {
    install_stopped "${missing[@]}"
    python="$(python_environment "$here/requirements.txt")"
    [[ "${1:-}" != --install ]] || exit 0
}

require_cluster() {
    : "${BANDERA_WEB:?source the file env of the cluster first}"
    : "${BANDERA_HOME:?name the folder of the cluster}"
    # A killed node starts again with the program that it ran.
    BANDERA_BINARY="${BANDERA_BINARY:-$(command -v bandera)}"
    BANDERA_HOME="$(realpath "$BANDERA_HOME")"
    export BANDERA_BINARY BANDERA_HOME
}

# Runs pytest in a temporary folder.
run_pytest() {
    folder="$(mktemp -d)"
    trap 'rm -rf "$folder"' EXIT
    export NO_PROXY=127.0.0.1,localhost PYTHONDONTWRITEBYTECODE=1
    cd "$folder"
    "$python/bin/pytest" -q --tb=short -p no:cacheprovider --durations=5 "$@"
}
