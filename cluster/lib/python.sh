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
        /usr/bin/python3 -m venv --clear "$folder" >&2 || return
        # Compiling every module would take most of the time, and few of them are imported.
        "$folder/bin/pip" install -q --disable-pip-version-check --no-deps --no-compile -r "$1" >&2 || return
        touch "$folder/complete"
    fi
    echo "$folder"
)

# Lets Python keep the modules that it compiles, outside the source folders.
cache_bytecode() {
    export PYTHONPYCACHEPREFIX="$root/.build/python/bytecode"
    unset PYTHONDONTWRITEBYTECODE
}
