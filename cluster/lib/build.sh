# How the scripts call SwiftPM. Sourced after common.sh, never run.
# shellcheck shell=bash

# Prints the folder of the build that BANDERA_OPTIMIZE selects.
build_folder() {
    case "${BANDERA_OPTIMIZE:-none}" in
        none) echo .build ;;
        hot) echo .build-hot ;;
        all) echo .build-optimized ;;
        *) fail "BANDERA_OPTIMIZE must be none, hot or all, not '$BANDERA_OPTIMIZE'" ;;
    esac
}

# Calls swift build with the options of all scripts: others would compile everything again.
# The first argument is the folder of the build.
swift_build() (
    compiler="$root/cluster/lib/swiftc"
    # SwiftPM compiles the manifests of all packages again if any variable has changed.
    for name in "${!BANDERA_@}" OLDPWD; do
        [[ "$name" =~ ^BANDERA_(TARGETS|WARNINGS)$ ]] || export -n "$name"
    done
    export BANDERA_OPTIMIZE="${BANDERA_OPTIMIZE:-none}" SWIFT_EXEC="$compiler"
    # The scripts read the files of the native build system, which Swift 6.4 no longer uses by default.
    # SwiftPM does not notice a change of the compiler, only of its options.
    SWIFT_EXEC_MANIFEST="$(command -v swiftc)" env -u SHLVL swift build --build-system native \
        --package-path "$root" --scratch-path "$root/$1" -j "$jobs" --disable-index-store \
        -debug-info-format "${BANDERA_DEBUG_INFO:-none}" \
        -Xswiftc "-DCOMPILER_$(cksum <"$compiler" | cut -d ' ' -f 1)" "${@:2}"
)

# Prints how many Swift modules a program has. The arguments are SwiftPM's build plan and the program.
count_modules() {
    sed -n "/^  \"C\.$2-$(uname -m)-.*\.exe\":/,/inputs:/p" "$1" |
        grep -o '[A-Za-z0-9_]*\.build/[^/"]*\.swift\.o' | cut -d / -f 1 | sort -u | grep -c . || true
}

# Turns SwiftPM's steps into one line that changes on a terminal, or into a line for each quarter in a log.
# Other output, such as errors, passes. The arguments are those of count_modules.
show_progress() {
    local line="" part status total=0 quarter=0 started=$SECONDS state="preparing" erase=""
    local routine='^(\[[0-9]+/[0-9]+\]|(Fetch|Comput|Updat)(ing|ed) |Creating working|Working copy|Building for|Build .*complete!)'
    # On Debian 13, pkg-config names headers of Kerberos that the build does not need.
    routine+='|^warning: prohibited flag.*mit-krb5$'
    local -A seen=()
    [[ ! -t 1 || "${TERM:-dumb}" == dumb ]] || erase=$'\r\e[K'
    while true; do
        [[ -z "$erase" ]] || printf '%s  %s  %s' "$erase" "$(time_since "$started")" "$state"
        # The timeout keeps the clock running while a large module compiles.
        status=0
        IFS= read -r ${erase:+-t 1} part || status=$?
        line+="$part"
        ((status <= 128)) || continue
        [[ "$status" == 0 || -n "$line" ]] || break
        if [[ ! "$line" =~ $routine ]]; then
            printf '%s%s\n' "$erase" "$line"
        elif [[ "$line" =~ \ Compiling\ ([A-Za-z0-9_]+)\ .*\.swift$ ]]; then
            seen[${BASH_REMATCH[1]}]=1
            ((total)) || total="$(count_modules "$@")"
            state="module ${#seen[@]} of at most $total"
            if [[ -z "$erase" ]] && ((total && 4 * ${#seen[@]} / total > quarter)); then
                quarter=$((quarter + 1))
                echo "  $(time_since "$started")  $state"
            fi
        fi
        line=""
    done
    printf '%s' "$erase"
}

time_since() { printf '%d:%02d' $(((SECONDS - $1) / 60)) $(((SECONDS - $1) % 60)); }

# Builds a program, and leaves its path in $program. A second argument replaces the folder of the build.
build_release() {
    local folder
    case "$1" in
        bandera-bench | bandera-start) local BANDERA_OPTIMIZE=all ;;
        bandera-sim) local BANDERA_OPTIMIZE="${BANDERA_OPTIMIZE:-hot}" ;;
    esac
    folder="${2:-$(build_folder)}"
    echo "Building $1"
    swift_build "$folder" -c release --product "$1" 2>&1 | show_progress "$root/$folder/release.yaml" "$1" ||
        fail "cannot build $1: see the errors above"
    program="$root/$folder/release/$1"
}

# Prints the file names of the libraries that bandera loads at their first use.
lazy_libraries() { grep -o 'lib[a-z]*\.so\.[0-9]*' "$root/Sources/Network/WebClient/LazyLibrary.swift"; }

# Leaves the path of bandera in $program. BANDERA_BINARY names one that is built already.
# An argument replaces the folder of the build.
build_program() {
    if [[ -z "${BANDERA_BINARY:-}" ]]; then
        build_release bandera "$@"
        return
    fi
    program="$BANDERA_BINARY"
    [[ -f "$program" ]] || program="$(type -P "$program")" || fail "BANDERA_BINARY names no file: $BANDERA_BINARY"
    [[ -x "$program" ]] || fail "BANDERA_BINARY is not executable: run chmod +x $(printf %q "$program")"
    program="$(realpath "$program")"
    local missing help
    missing="$(ldd "$program" 2>/dev/null | sed -n 's/ => not found//p' | sort -u | xargs)" || true
    [[ -z "$missing" ]] || fail "$program needs shared libraries that this machine lacks: $missing
Install them, or the .deb of cluster/package: it contains Swift's libraries, and apt adds the others."
    help="$("$program" --help 2>&1)" || fail "BANDERA_BINARY does not run on this machine: $program
$help"
    [[ "$help" == *"USAGE: bandera "* ]] || fail "BANDERA_BINARY is not bandera: $program"
}

require_full_optimization() {
    local kind
    kind="$(build_kind "$1")"
    [[ "${kind:-optimized}" == optimized ]] ||
        fail "$1 is a $kind build: unset BANDERA_BINARY, or name the program of BANDERA_OPTIMIZE=all cluster/build"
}
