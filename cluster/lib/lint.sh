# The checks of cluster/test that need no build. Sourced after python.sh, never run.
# shellcheck shell=bash

install_lint() {
    local -a packages
    mapfile -t packages < <(missing_python)
    command -v protoc-c >/dev/null || packages+=(protobuf-c-compiler)
    install_packages "${packages[@]}"
}

lint() {
    local python
    python="$(python_environment proto/generator/requirements.txt)"
    counted check_swift_format
    counted proto/generate --check
    counted check_shell_syntax
    counted "$python/bin/ruff" check --quiet --no-cache cluster proto Tests
    counted "$python/bin/mypy" --strict --cache-dir .build/mypy proto/generator
    counted "$python/bin/mypy" --strict --cache-dir .build/mypy Tests/EndToEnd/Allocations cluster/measuring
}

# At the small size, checks only the files that differ from the upstream branch: CI has checked the others.
check_swift_format() {
    local base
    local -a files=(Sources Tests)
    if [[ "$BANDERA_TEST_SIZE" == small ]] && base="$(git merge-base HEAD '@{upstream}' 2>/dev/null)"; then
        mapfile -t files < <(git diff --name-only --diff-filter=d "$base" '*.swift' &&
            git ls-files --others --exclude-standard '*.swift')
    fi
    swift format lint --strict --parallel --configuration .swift-format -r Package.swift "${files[@]}"
}

check_shell_syntax() {
    local script
    for script in cluster/{up,test,build,fuzz,measure,package,npm-package} cluster/lib/{*.sh,swiftc} \
        cluster/packaging/{setup,debian/p*} cluster/container/*.sh .ci/run proto/generate Tests/EndToEnd/*/{run,*.sh} \
        Tests/EndToEnd/SDKs/failover Tests/SDK/*/{check,driver,service} Tests/SDK/Go/crowd; do
        bash -n "$script"
    done
}
