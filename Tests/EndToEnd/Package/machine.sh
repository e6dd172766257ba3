# Functions for the shells inside a test system. Sourced, never run.
# shellcheck shell=bash

sudo() { "$@"; }

unit_file() { find /usr/lib /usr/local/lib -maxdepth 3 -name bandera-node.service; }

# Replaces the shell by a command of the unit, as the unit's user.
run_as_unit() {
    local user
    local -a variables
    mapfile -t variables < <(sed -n 's/^Environment=//p' "$(unit_file)")
    user="$(sed -n 's/^User=//p' "$(unit_file)")"
    cd /
    exec setpriv --reuid "$user" --regid "$user" --init-groups --no-new-privs env "${variables[@]}" sh -c "exec $1"
}

run_node() { run_as_unit "$(sed -n 's/^ExecStart=//p' "$(unit_file)")"; }

# systemd does not run in a chroot, so this function runs the commands of the unit.
systemctl() {
    case "$1" in
        start)
            run_node </dev/null >>/var/log/node 2>&1 &
            echo $! >/run/node.pid
            ;;
        stop)
            kill "$(</run/node.pid)"
            timeout 60 tail -s 0.1 --pid "$(</run/node.pid)" -f /dev/null
            ;;
        restart) systemctl stop && systemctl start ;;
        reload)
            sed -n 's/^ExecReload=//p' "$(unit_file)" | while read -r line; do
                (MAINPID="$(</run/node.pid)" run_as_unit "$line")
            done
            ;;
        *) command systemctl "$@" ;;
    esac
}

# Makes the function above available to programs.
install_systemctl() {
    printf '#!/bin/bash\nsource /srv/machine.sh\nPATH=/usr/sbin:/usr/bin systemctl "$@"\n' >/usr/local/bin/systemctl
    chmod +x /usr/local/bin/systemctl
}

eventually() {
    local deadline=$((SECONDS + 60))
    until "$@"; do
        ((SECONDS < deadline)) || return 1
        sleep 0.1
    done
}

# Succeeds if the log of a process gets a backtrace with Swift function names after the signal of a crash.
prints_backtrace() {
    kill -ABRT "$1"
    eventually grep -q "^Backtrace took" "$2"
    grep "SelectableEventLoop.run.* in bandera" "$2"
    # A process survives this signal if it comes from outside.
    kill -KILL "$1" || true
    timeout 60 tail -s 0.1 --pid "$1" -f /dev/null
}

# Succeeds if the command fails with the given text.
refuses() {
    local output
    if output="$("${@:2}" 2>&1)"; then return 1; fi
    echo "$output"
    [[ "$output" == *"$1"* ]]
}
