# How cluster/test builds and runs each suite. Sourced after build.sh, never run.
# shellcheck shell=bash

# Only targets whose threads meet in event loops: what a Synchronization.Mutex protects is reported as
# a race, see the suppressions.
sanitized_targets=(BanderaTransportTests BanderaTLSTests LedgerTests SQLiteTests)

package_folder="$root/.build/tested-packages"

# Sets $build, $products and $tested_program. The arguments are the defaults of the optimization and the size.
select_build() {
    export BANDERA_OPTIMIZE="${BANDERA_OPTIMIZE:-$1}" BANDERA_TEST_SIZE="${BANDERA_TEST_SIZE:-$2}"
    # Tests cannot import the modules of the fully optimized build; the packages have suites of their own.
    [[ "$BANDERA_OPTIMIZE" != all ]] || BANDERA_OPTIMIZE=hot
    [[ "$BANDERA_TEST_SIZE" =~ ^(small|full)$ ]] || fail "BANDERA_TEST_SIZE must be small or full, not '$BANDERA_TEST_SIZE'"
    build="$(build_folder)"
    products="$root/$build/release"
    tested_program="$products/bandera"
}

# Prints the first argument for tests of the full size, and the second otherwise.
sized() { if [[ "$BANDERA_TEST_SIZE" == full ]]; then echo "$1"; else echo "$2"; fi; }

# Installs the Debian packages of these suites. Each suite installs its Python packages itself, beside other work.
install_for() {
    local name
    install_missing
    require_swift
    for name in $(printf '%s\n' "${@%%[:/]*}" | sort -u); do
        [[ "$name" != Lint ]] || install_lint
        if [[ "$name" == Package* || "$name" == Containers ]]; then
            command -v dpkg-shlibdeps >/dev/null || install_packages dpkg-dev
        fi
        name="${name#Packaged}"
        name="${name#Short}"
        if [[ "$name" =~ ^(Readme|Allocations)$ || -e "Tests/EndToEnd/$name/requirements.txt" ]]; then
            "Tests/EndToEnd/$name/run" --install
        fi
    done
}

# Builds what these suites need, in the build that cluster/up uses too.
build_for() {
    local name targets=""
    local -a options=()
    for name in "${@%%/*}"; do
        case "$name" in
            Lint | Conformance | Sanitizer | Package* | Containers) ;;
            Linkage) targets+=" bandera bandera-bench bandera-sim" ;;
            Units) targets+=" Units" ;;
            ClusterTests) targets+=" ClusterTests bandera" ;;
            *Tests) targets+=" $name" ;;
            Statistics | *Simulation | Mutants) targets+=" bandera-sim" ;;
            *) targets+=" bandera" ;;
        esac
    done
    [[ -n "$targets" ]] || return 0
    [[ ! "$targets" =~ Tests|Units ]] || options=(--build-tests --disable-xctest)
    # Units needs every target. Without the variable, SwiftPM reuses the manifests that cluster/up compiled.
    [[ "$targets" == *Units* ]] || local -x BANDERA_TARGETS="$targets"
    swift_build "$build" -c release "${options[@]}"
    # Writing the build's files could delay a node's fsync beyond the election timeout.
    sync --file-system "$root"
}

# Builds the packages with full optimization, and unpacks the archive.
build_packages() {
    rm -rf "$package_folder"
    cluster/package "$package_folder"
    tar -xzf "$package_folder"/bandera_*.tar.gz -C "$package_folder"
    sync --file-system "$root"
}

# Runs a suite: NAME, NAME/PATTERN, or NAME:PART/PARTS.
run_suite() {
    local name="${1%%[:/]*}" pattern=""
    case "$1" in
        "$name"/*) pattern="${1#*/}" ;;
        "$name":*) local -x BANDERA_TEST_PART="${1#*:}" ;;
    esac
    local -x BANDERA_BINARY="$tested_program" BANDERA_SIM="$products/bandera-sim"
    case "$name" in
        Lint) lint ;;
        Linkage) counted check_linkage ;;
        Units) run_tests "$products" --skip '^ClusterTests\.' ${pattern:+--filter "$pattern"} ;;
        *Tests) run_tests "$products" --filter "^$name\..*$pattern" ;;
        Simulation) simulate "$(sized 500 10)" ;;
        LongSimulation) simulate 2000 ;;
        TeamSimulation) simulate_teams 40 ;;
        Mutants) counted "$products/bandera-sim" mutants --package-path "$root" ${pattern:+--only "$pattern"} ;;
        Sanitizer) run_sanitized ;;
        Packaged*) tested_program="$package_folder/bandera/bin/bandera" run_suite "${1#Packaged}" ;;
        Package) Tests/EndToEnd/Package/run "$package_folder" ;;
        Containers) BANDERA_PACKAGES="$package_folder" Tests/EndToEnd/Containers/run ${pattern:+-k "$pattern"} ;;
        Up | Readme | SDKPage) counted with_cluster "Tests/EndToEnd/$name/run" ;;
        Conformance) BANDERA_RACE="${BANDERA_RACE:-$(sized 1 0)}" Tests/EndToEnd/Conformance/run ${pattern:+-k "$pattern"} ;;
        Statistics | Distance | Released) "Tests/EndToEnd/$name/run" ${pattern:+-k "$pattern"} ;;
        Engines) (claim_ports && Tests/EndToEnd/Engines/run ${pattern:+-k "$pattern"} 8>&-) ;;
        Allocations) (claim_ports && Tests/EndToEnd/Allocations/run 8>&-) ;;
        ShortEngines) (claim_ports && Tests/EndToEnd/Engines/run --short 8>&-) ;;
        *) with_cluster "Tests/EndToEnd/$name/run" ${pattern:+-k "$pattern"} ;;
    esac
}

# Runs the test program of a build folder. Omits the lines of tests that pass, and the SDK's log.
run_tests() {
    local status=0
    NO_COLOR=1 "$1/banderaPackageTests.xctest" --testing-library swift-testing "${@:2}" 2>&1 |
        awk '/Test run with/ || !/^(◇|✔)| bandera\.client: /' || status=$?
    # Swift Testing ends with EX_UNAVAILABLE if it ran no test.
    ((status != 69)) || echo "No test matches the pattern" >&2
    return "$status"
}

run_sanitized() {
    BANDERA_TARGETS="${sanitized_targets[*]}" \
        swift_build .build-tsan --build-tests --disable-xctest --sanitize=thread
    # Suites of the ledger that compute for long on one thread are left out.
    TSAN_OPTIONS="suppressions=$root/cluster/lib/tsan-suppressions.txt" run_tests .build-tsan/debug \
        --skip 'HistoryChainTests|HostileFileTests|MigrationTests|RecordingTests|TimeTravelTests'
}

simulate() {
    echo "TESTS: ${BANDERA_SIM_SEEDS:-$1}"
    "$products/bandera-sim" run --first-seed "${BANDERA_SIM_FIRST_SEED:-1}" \
        --seeds "${BANDERA_SIM_SEEDS:-$1}"
}

simulate_teams() {
    echo "TESTS: $(($1 + 1))"
    # Each state of the code gets other seeds, and one state the same.
    local first
    first="$(find Sources/{Domain,Server} -name '*.swift' -print0 | LC_ALL=C sort -z | xargs -0 cat | cksum | cut -d ' ' -f 1)"
    echo "First seed: ${BANDERA_SIM_FIRST_SEED:-$first}"
    "$products/bandera-sim" teams --first-seed "${BANDERA_SIM_FIRST_SEED:-$first}" --seeds "$1"
    "$products/bandera-sim" greedy --first-seed "${BANDERA_SIM_FIRST_SEED:-1}"
}

# Sets BANDERA_PORT_BASE to ports that no other suite takes until the calling subshell ends.
claim_ports() {
    # A suite uses up to 400 ports from its base. Test targets draw theirs from 12000 on.
    for BANDERA_PORT_BASE in 10000 10400 10800 11200 11600 ""; do
        [[ -n "$BANDERA_PORT_BASE" ]] || fail "too many suites run at once on this machine"
        exec 8>"${TMPDIR:-/tmp}/bandera-test-$UID-$BANDERA_PORT_BASE.lock"
        if flock -n 8; then break; fi
    done
    export BANDERA_PORT_BASE
}

# Runs a command against a new cluster, which cluster/up starts.
with_cluster() (
    claim_ports
    BANDERA_HOME="$(mktemp -d)"
    export BANDERA_HOME
    trap '"$root/cluster/up" --stop >/dev/null; rm -rf "$BANDERA_HOME"' EXIT
    output="$("$root/cluster/up" 2>&1 8>&-)" || fail "$output"
    source "$BANDERA_HOME/env"
    "$@" 8>&-
)

# The node, the SDK (in bandera-bench) and the simulator do without Foundation and its 40 MB of ICU.
check_linkage() {
    local library program
    for program in bandera bandera-bench bandera-sim; do
        if links "$program" libFoundation; then
            fail "$program links libFoundation: something imports more than FoundationEssentials"
        fi
    done
    for library in libFoundationNetworking libFoundationXML libXCTest libTesting; do
        if links bandera "$library"; then fail "bandera links $library"; fi
    done
    [[ -n "$(lazy_libraries)" ]] || fail "packages would lack the libraries that bandera loads at their first use"
    for library in $(lazy_libraries); do
        if links bandera "${library%%.*}"; then fail "bandera links $library, which slows every start"; fi
    done
    links bandera libssl || fail "bandera does not link the system's libssl"
}

links() {
    local needed
    needed="$(readelf -d "$products/$1")"
    grep -q "NEEDED.*\[$2\.so" <<<"$needed"
}
