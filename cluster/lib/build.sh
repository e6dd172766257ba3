# How the scripts call SwiftPM. Sourced after common.sh, never run.
# shellcheck shell=bash

# Calls swift build with the options of all scripts: others would compile everything again.
# The first argument is the folder of the build.
swift_build() {
    local compiler="$root/cluster/lib/swiftc"
    # SwiftPM does not notice a change of the compiler, only of its options.
    SWIFT_EXEC="$compiler" SWIFT_EXEC_MANIFEST="$(command -v swiftc)" swift build \
        --package-path "$root" --scratch-path "$root/$1" -j "$jobs" --disable-index-store \
        -debug-info-format "${BANDERA_DEBUG_INFO:-none}" \
        -Xswiftc "-DCOMPILER_$(cksum <"$compiler" | cut -d ' ' -f 1)" "${@:2}"
}

# Prints how many Swift modules a program has. The arguments are SwiftPM's build plan and the program.
count_modules() {
    sed -n "/^  \"C\.$2-$(uname -m)-.*\.exe\":/,/inputs:/p" "$1" |
        grep -o '[A-Za-z0-9_]*\.build/[^/"]*\.swift\.o' | cut -d / -f 1 | sort -u | grep -c . || true
}

# Turns the steps that SwiftPM prints into one line for each module. Other output passes.
show_progress() {
    local line module total="" started=$SECONDS
    local -A seen=()
    while IFS= read -r line; do
        if [[ ! "$line" =~ ^\[[0-9]+/[0-9]+\] ]]; then
            printf '%s\n' "$line"
        elif [[ "$line" =~ \ Compiling\ ([A-Za-z0-9_]+)\ .*\.swift$ ]]; then
            module="${BASH_REMATCH[1]}"
            [[ -z "${seen[$module]:-}" ]] || continue
            seen[$module]=1
            : "${total:=$(count_modules "$@")}"
            printf '%2d:%02d  module %d of at most %d: %s\n' $(((SECONDS - started) / 60)) \
                $(((SECONDS - started) % 60)) "${#seen[@]}" "$total" "$module"
        fi
    done
}

# Builds a program, and leaves its path in $program.
build_release() {
    local folder=.build
    # It measures the SDK, which the quick build does not optimize.
    [[ "$1" != bandera-bench ]] || local -x BANDERA_OPTIMIZE=all
    case "${BANDERA_OPTIMIZE:-hot}" in
        hot) ;;
        all) folder=.build-optimized ;;
        *) fail "BANDERA_OPTIMIZE must be hot or all, not '$BANDERA_OPTIMIZE'" ;;
    esac
    echo "Building $1"
    swift_build "$folder" -c release --product "$1" | show_progress "$root/$folder/release.yaml" "$1"
    program="$root/$folder/release/$1"
}

# Leaves the path of bandera in $program. BANDERA_BINARY names one that is built already.
build_program() {
    if [[ -z "${BANDERA_BINARY:-}" ]]; then
        build_release bandera
        return
    fi
    [[ -x "$BANDERA_BINARY" ]] || fail "BANDERA_BINARY is not a program: $BANDERA_BINARY"
    program="$(realpath "$BANDERA_BINARY")"
}
