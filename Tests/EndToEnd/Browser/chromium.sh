# Adds Chromium to $missing. Sourced, never run.
# shellcheck shell=bash

# The headless shell opens no window for each test, which saves CPU time. Ubuntu has Chromium only as a snap,
# which cannot be installed in a container: there, the tests use an installed browser or are skipped.
if grep -qx ID=debian /etc/os-release; then
    command -v chromium-headless-shell >/dev/null || missing+=(chromium-headless-shell)
fi
