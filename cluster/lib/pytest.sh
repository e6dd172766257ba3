# What the test suites in Python share. Sourced, never run.
# shellcheck shell=bash

if "${needs_cluster:-true}"; then
    : "${BANDERA_WEB:?source the file env of the cluster first}"
    : "${BANDERA_HOME:?name the folder of the cluster}"
    # A killed node starts again with the program that it ran.
    BANDERA_BINARY="${BANDERA_BINARY:-$(command -v bandera)}"
    BANDERA_HOME="$(realpath "$BANDERA_HOME")"
    export BANDERA_BINARY BANDERA_HOME
fi
folder="$(mktemp -d)"
trap 'rm -rf "$folder"' EXIT
PATH="$PATH:/usr/sbin"

# Installs the given Debian packages, if any, and what virtual environments need.
install_packages() {
    /usr/bin/python3 -c "import ensurepip" 2>/dev/null || set -- "$@" python3-venv
    (($#)) || return 0
    # Debian starts the service of a new package, unless policy-rc.d forbids it.
    local policy=/usr/sbin/policy-rc.d
    if [[ ! -e "$policy" ]]; then
        trap 'rm -rf "$folder" /usr/sbin/policy-rc.d' EXIT
        printf '#!/bin/sh\nexit 101\n' >"$policy"
        chmod +x "$policy"
    fi
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null
}

# Runs pytest with the packages of a requirements file; further arguments are pytest's.
run_pytest() {
    /usr/bin/python3 -m venv "$folder/python"
    "$folder/python/bin/pip" install -q --disable-pip-version-check -r "$1"
    export NO_PROXY=127.0.0.1,localhost PYTHONDONTWRITEBYTECODE=1
    cd "$folder"
    python/bin/pytest -q --tb=short -p no:cacheprovider "${@:2}"
}
