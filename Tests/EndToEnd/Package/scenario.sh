# The checks of Tests/EndToEnd/Package/run, which starts this file in namespaces of its own.
# System 1 installs the Debian package, and system 2 the archive. Each has its own network.
# shellcheck shell=bash
set -euo pipefail

here="$(dirname "${BASH_SOURCE[0]}")"
source "$here/../../../cluster/lib/common.sh"
(($$ == 1)) || fail "use Tests/EndToEnd/Package/run"
work="$1"
pages="$root/Sources/Documentation"
trap '(($? == 0)) || tail -n 40 "$work"/?/var/log/node "$work/log"' EXIT

# Runs a script on a system. With network=/proc/1/ns/net, the script reaches the apt mirror.
on() {
    nsenter --net="${network:-$work/network-$1}" chroot "$work/$1" \
        env -i -C /srv HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive \
        timeout 300 bash -euo pipefail -c "source machine.sh; set -x; $2" </dev/null >>"$work/log" 2>&1
}

# Prints the shell example with the given number.
example() {
    awk -v wanted="$1" '/^```/ { shown = /sh$/ && ++count == wanted; next } shown' "$pages/${2:-}Operations/Installing.md"
}

create_systems() {
    local id
    cp "$here/machine.sh" "$work/1/srv"
    {
        apt-config dump Acquire::http Acquire::https
        echo 'APT::Get::Assume-Yes "true"; APT::Install-Recommends "false";'
    } >"$work/1/etc/apt/apt.conf.d/test"
    network=/proc/1/ns/net on 1 'apt-get update'
    cp -a "$work/1" "$work/2"
    for id in 1 2; do
        mount -t proc proc "$work/$id/proc"
        touch "$work/network-$id"
        unshare --net="$work/network-$id" ip link set lo up
    done
    nsenter --net="$work/network-1" ip link add eth1 type veth peer name eth2 netns "$work/network-2"
    for id in 1 2; do
        nsenter --net="$work/network-$id" sh -ec "ip address add 192.0.2.$id/24 dev eth$id; ip link set eth$id up"
    done
}

check_installation() {
    local began installed
    began="$(date +%s%3N)"
    network=/proc/1/ns/net on 1 "$(example 1)"
    installed="$(date +%s%3N)"
    on 1 "$(example 2); eventually bandera cluster health"
    echo "apt install: $((installed - began)) ms; healthy after another $(($(date +%s%3N) - installed)) ms"
    on 1 'problems="$(systemd-analyze verify --man=no bandera-node.service 2>&1)"; test -z "$problems"
        systemctl is-enabled bandera-node
        test -s /usr/share/man/man1/bandera-node.1.gz
        test -s /usr/share/doc/bandera/Sources/Documentation/Internals/History.md
        test -s /usr/share/doc/bandera/licenses/swift-nio.txt
        bash -n /usr/share/bash-completion/completions/bandera
        [[ "$(bandera --version)" =~ ^[0-9.]+$ ]]
        bandera --version 2>&1 | grep -E "^commit: [0-9a-f]{12}"
        bandera panel | grep http://127.0.0.1:7201/panel
        bandera organization put acme --name Acme
        systemctl reload; eventually grep "certificate reloaded" /var/log/node'
}

check_guards() {
    on 1 'refuses operator-admin runuser -u nobody bandera whoami
        refuses denied runuser -u bandera cat /etc/bandera/pki/ca-key.pem
        refuses BANDERA_CA bandera whoami --endpoints 127.0.0.1:7001
        test ! -e /var/lib/bandera/first-start.pem
        systemctl stop
        mv /var/lib/bandera data; install -d -o bandera /var/lib/bandera
        dpkg-reconfigure bandera
        refuses "is empty" run_node
        rmdir /var/lib/bandera; mv data /var/lib/bandera
        systemctl start; eventually bandera cluster health'
}

check_second_node() {
    network=/proc/1/ns/net on 2 "$(example 6)"
    # A reinstalled machine with the files of an existing node must not create that cluster again.
    on 2 'cp -p /etc/bandera/ca.pem .'
    cp "$work/1/etc/bandera/ca.pem" "$work/2/etc/bandera"
    on 2 'refuses "is empty" run_node; cp -p ca.pem /etc/bandera
        systemd-analyze verify --man=no bandera-node.service; install_systemctl'
    on 1 "refuses 'set up differently' $(example 3)"
    on 1 "$(example 5) >invitation &"'
        eventually grep "keep it secret" invitation; eventually bandera cluster health'
    grep bandera_join_ "$work/1/srv/invitation" >"$work/2/srv/token"
    on 2 "refuses 'cannot reach this machine' $(example 4 | sed s/192.0.2.2/192.0.2.9/) <token
        $(example 4) <token"
    on 1 '
        bandera cluster transfer --to 2
        bandera organization put globex --name Globex
        bandera cluster verify
        [[ "$(bandera cluster status -o json)" != *127.0.0.1* ]]'
}

check_backtraces() {
    local id
    for id in 1 2; do
        on "$id" 'prints_backtrace "$(</run/node.pid)" /var/log/node
            test "$(grep -c ^Registers /var/log/node)" = 0
            systemctl start'
        on 1 'eventually bandera cluster health'
    done
    # Without the unit, and through the PATH.
    on 2 'XDG_STATE_HOME=/srv/state BANDERA__LISTEN__CLIENT=127.0.0.1:7002 BANDERA__LISTEN__PEER=127.0.0.1:7102 \
            BANDERA__WEB__ADDRESS=127.0.0.1:7202 bandera node >single 2>&1 &
        eventually grep "node serves" single; prints_backtrace $! single'
}

check_upgrade_and_removal() {
    on 1 'find /etc/bandera -type f -exec md5sum {} + >sums; cp -p /etc/bandera/*.json .
        dpkg -i bandera_*.deb; md5sum -c sums
        systemctl stop
        apt-get remove bandera; md5sum -c sums
        apt-get purge bandera | grep "Kept /var/lib/bandera"
        test ! -e /etc/bandera/node.json
        dpkg -i bandera_*.deb | grep "No cluster was created"
        cp -p ./*.json /etc/bandera; md5sum -c sums
        systemctl start; eventually bandera cluster health
        bandera organization list | grep globex'
}

for number in {1..6}; do diff <(example "$number") <(example "$number" es/); done
create_systems
check_installation
check_guards
check_second_node
check_backtraces
check_upgrade_and_removal
