#!/bin/sh
# The init container of restore.enabled. The arguments are the options that choose the backup.
#
# 'restore --if-empty' alone takes a member that is down for one without data, and would then replace a cluster that
# still exists. So every other member must say that it is empty. Kubernetes repeats the script while it fails.
if [ "${POD_NAME##*-}" != 0 ] || [ -e "$BANDERA__DATA/log" ]; then
    echo "nothing to restore: this is not the first pod, or it has data"
    exit 0
fi
obstacles=""
for address in $OTHER_PROBES; do
    if answer="$(bandera probe --address "$address" 2>&1)"; then
        echo "nothing to restore: the cluster is running at $address"
        exit 0
    fi
    case "$answer" in
        *"waiting for the other members"*) ;;
        *) obstacles="$obstacles $answer" ;;
    esac
done
if [ -n "$obstacles" ]; then
    echo "cannot restore until all other pods run with empty volumes:$obstacles" >&2
    exit 1
fi
exec bandera cluster restore --if-empty --reason "restore.enabled of the chart" "$@"
