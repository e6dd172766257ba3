# The checks of cluster/test that need no build. Sourced after common.sh, never run.
# shellcheck shell=bash

lint() {
    local script python
    swift format lint --strict --parallel --configuration .swift-format -r Package.swift Sources Tests
    proto/generate --check
    for script in cluster/{up,test,build,fuzz,package,npm-package} cluster/lib/{*.sh,swiftc} \
        cluster/packaging/{setup,debian/p*} cluster/container/*.sh .ci/run proto/generate Tests/EndToEnd/*/run \
        Tests/SDK/*/{check,driver,service}; do
        bash -n "$script"
    done
    python="$(python_environment proto/generator/requirements.txt)"
    "$python/bin/ruff" check --quiet --no-cache cluster proto Tests
    "$python/bin/mypy" --strict --cache-dir .build/mypy proto/generator
}
