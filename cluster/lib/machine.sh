# What a machine needs before Bandera can be built. Sourced, never run.
# shellcheck shell=bash

# Prints the Debian package of everything that is not there yet.
missing_packages() {
    command -v git >/dev/null || echo git
    command -v pkg-config >/dev/null || echo pkg-config
    command -v protoc-c >/dev/null || echo protobuf-c-compiler
    has_library "openssl >= 3.0" libssl-dev
    has_library jemalloc libjemalloc-dev
    has_library libcurl libcurl4-openssl-dev
    has_library libpcre2-8 libpcre2-dev
    has_library libpq libpq-dev
    has_library libprotobuf-c libprotobuf-c-dev
    has_library liburing liburing-dev
    # The messages' options import google/protobuf/descriptor.proto.
    has_library protobuf libprotobuf-dev
    /usr/bin/python3 -c "import google.protobuf" 2>/dev/null || echo python3-protobuf
    has_library sqlite3 libsqlite3-dev
    has_library zlib zlib1g-dev
    [[ -e /usr/share/zoneinfo/UTC ]] || echo tzdata
}

has_library() {
    pkg-config --exists "$1" 2>/dev/null || echo "$2"
}

install_missing() {
    local -a packages
    mapfile -t packages < <(missing_packages)
    install_packages "${packages[@]}"
}

install_packages() {
    local -a packages=("$@") as_root=()
    ((${#packages[@]})) || return 0
    command -v apt-get >/dev/null ||
        fail "this machine lacks what these Debian packages bring: ${packages[*]}"
    if ((EUID != 0)); then
        command -v sudo >/dev/null ||
            fail "run this as root first: apt-get install ${packages[*]}"
        as_root=(sudo)
    fi
    echo "Installing ${packages[*]}"
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y -qq --no-install-recommends "${packages[@]}"
}

# Prints the folder of a virtual environment with the packages of a requirements file. Creates it once,
# also if several scripts ask at the same time.
python_environment() (
    folder="$root/.build/python/$(cksum <"$1" | cut -d ' ' -f 1)"
    mkdir -p "$root/.build/python"
    exec 9>"$folder.lock"
    flock 9
    if [[ ! -e "$folder/complete" ]]; then
        {
            /usr/bin/python3 -c "import ensurepip" 2>/dev/null || install_packages python3-venv
            /usr/bin/python3 -m venv --clear "$folder" &&
                "$folder/bin/pip" install -q --disable-pip-version-check -r "$1"
        } >&2 || return
        touch "$folder/complete"
    fi
    echo "$folder"
)

require_swift() {
    local version
    command -v swift >/dev/null || fail "swift is not on the PATH: install Swift 6.3 (swift.org/install)"
    version="$(swift --version 2>/dev/null | sed -n 's/.*Swift version \([0-9.]*\).*/\1/p')"
    printf '6.3\n%s\n' "$version" | sort -V -C ||
        fail "Swift 6.3 or newer is needed; this is ${version:-unknown}"
}
