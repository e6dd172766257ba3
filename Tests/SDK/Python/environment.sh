# Variables of the scripts in this folder. Sourced, never run.
# shellcheck shell=bash

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
source "$here/../../../cluster/lib/common.sh"
source "$root/cluster/lib/machine.sh"
source "$root/cluster/lib/python.sh"

package="$root/Sources/SDK/Python"
export PYTHONPATH="$package/src"
cache_bytecode
