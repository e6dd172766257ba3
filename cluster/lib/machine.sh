# What a machine needs before Bandera can be built. Sourced, never run.
# shellcheck shell=bash

# Prints the missing packages of the toolchain and the build. These names are valid on Debian and Ubuntu: the -dev
# packages bring the libraries whose names differ, such as libssl3 and libssl3t64.
missing_packages() {
    command -v git >/dev/null || echo git
    command -v pkg-config >/dev/null || echo pkg-config
    # Swift links with gold. Before Debian 13, binutils provides this name.
    command -v ld.gold >/dev/null || echo binutils-gold
    # The only name without a version that brings the startup files and headers of C and C++.
    compgen -G '/usr/lib*/gcc/*/*/libstdc++.*' >/dev/null || command -v g++ >/dev/null || echo g++
    has_shared_library libncurses.so libncurses6
    has_shared_library libxml2.so libxml2
    [[ -s /etc/ssl/certs/ca-certificates.crt || -d /etc/pki/tls ]] || echo ca-certificates
    has_library "openssl >= 3.0" libssl-dev
    has_library expat libexpat1-dev
    has_library jemalloc libjemalloc-dev
    has_library libcurl libcurl4-openssl-dev
    has_library libnghttp2 libnghttp2-dev
    has_library libpcre2-8 libpcre2-dev
    has_library libpq libpq-dev
    has_library libprotobuf-c libprotobuf-c-dev
    has_library liburing liburing-dev
    has_library libzip libzip-dev
    has_library sqlite3 libsqlite3-dev
    has_library yaml-0.1 libyaml-dev
    has_library zlib zlib1g-dev
    [[ -e /usr/share/zoneinfo/UTC ]] || echo tzdata
}

has_library() {
    pkg-config --exists "$1" 2>/dev/null || echo "$2"
}

has_shared_library() {
    [[ "$(/sbin/ldconfig -p)" == *"$1"* ]] || echo "$2"
}

install_missing() {
    local -a packages
    mapfile -t packages < <(missing_packages)
    install_packages "${packages[@]}"
}

install_packages() {
    local -a packages=("$@") apt=(env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=600)
    ((${#packages[@]})) || return 0
    command -v apt-get >/dev/null ||
        fail "this machine lacks what these Debian packages bring: ${packages[*]}"
    if ((EUID != 0)); then
        command -v sudo >/dev/null ||
            fail "run this as root first: apt-get install ${packages[*]}"
        apt=(sudo "${apt[@]}")
    fi
    echo "Installing ${packages[*]}"
    quietly "cannot install the packages; run this as root: apt-get install ${packages[*]}" update_and_install
}

# Uses $apt and $packages. apt waits only for some of its locks, so scripts take turns on a folder that all users can open.
update_and_install() {
    {
        flock 7
        # An unrelated source that is broken must not prevent the installation.
        "${apt[@]}" update 7<&- || true
        "${apt[@]}" install --no-install-recommends "${packages[@]}" 7<&-
    } 7</etc/apt </dev/null
}

require_swift_on_path() {
    command -v swift >/dev/null && return
    [[ -z "${SUDO_USER:-}" ]] || echo "sudo resets the PATH. Run this script without it: it calls sudo to install packages." >&2
    fail "swift is not on the PATH: install Swift 6.3 (swift.org/install)"
}

# Call it after install_missing: swift does not start without its libraries.
require_swift() {
    local output version
    require_swift_on_path
    output="$(swift --version 2>&1)" || fail "swift does not start: $output"
    version="$(sed -n 's/.*Swift version \([0-9.]*\).*/\1/p' <<<"$output")"
    printf '6.3\n%s\n' "$version" | sort -V -C ||
        fail "Swift 6.3 or newer is needed; this is ${version:-unknown}"
    [[ "$version." == 6.3.* ]] || echo "Bandera is tested with Swift 6.3; this is $version" >&2
}
