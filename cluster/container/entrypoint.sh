#!/bin/sh
# Runs bandera in the image; without arguments, a node.
if [ $# -eq 0 ]; then
    set -- node
    # Published ports reach a single node only if it has a host. The nodes of a cluster reject that setting.
    if [ -z "${BANDERA__TLS:-}${BANDERA__TLS__CA:-}" ]; then
        export BANDERA__HOST="${BANDERA__HOST:-localhost}"
    fi
fi
exec bandera "$@"
