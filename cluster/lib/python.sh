# Virtual environments of the system's Python. Sourced after machine.sh, never run.
# shellcheck shell=bash

missing_python() { /usr/bin/python3 -c "import ensurepip" 2>/dev/null || echo python3-venv; }

# Prints the folder of a virtual environment with the packages of a requirements file. Creates it once,
# also if several scripts ask at the same time. The file must list indirect requirements too.
python_environment() (
    mapfile -t packages < <(missing_python)
    install_packages "${packages[@]}" >&2 || return
    folder="$root/.build/python/$(/usr/bin/python3 --version | cat - "$1" | cksum | cut -d ' ' -f 1)"
    mkdir -p "$root/.build/python"
    exec 9>"$folder.lock"
    flock 9
    if [[ ! -e "$folder/complete" ]]; then
        /usr/bin/python3 -m venv --clear --without-pip "$folder" >&2 || return
        install_requirements "$folder" "$1" >&2 || return
        touch "$folder/complete"
    fi
    echo "$folder"
)

# Installs a requirements file into an environment with uv, which takes an eighth of pip's CPU time.
install_requirements() (
    version=0.14.0
    tools="$root/.build/python/uv-$version"
    {
        flock 6
        if [[ ! -e "$tools/complete" ]]; then
            /usr/bin/python3 -m venv --clear "$tools" || return
            "$tools/bin/pip" install -q --disable-pip-version-check "uv==$version" || return
            touch "$tools/complete"
        fi
    } 6>"$tools.lock"
    # uv does not read the settings of pip.
    index="${PIP_INDEX_URL:-$("$tools/bin/pip" config list | sed -n "s/.*\.index-url='\(.*\)'/\1/p" | tail -n 1)}"
    [[ -z "$index" ]] || export UV_DEFAULT_INDEX="$index"
    UV_HTTP_TIMEOUT="${PIP_DEFAULT_TIMEOUT:-60}" "$tools/bin/uv" pip install --quiet --system-certs \
        --cache-dir "$tools/cache" --no-deps --python "$1" -r "$2"
)

# Lets Python keep the modules that it compiles, outside the source folders.
cache_bytecode() {
    export PYTHONPYCACHEPREFIX="$root/.build/python/bytecode"
    unset PYTHONDONTWRITEBYTECODE
}
