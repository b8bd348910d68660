# Kills the processes of a command when its time is over. See the class Watchdog.
# Arguments: the seconds that are left, the mark of the processes, and the ids of those without the mark.
trap '' HUP INT QUIT TERM USR1 USR2 ALRM PIPE TSTP TTIN TTOU
seconds=$1
mark=$2
shift 2
unmarked=$*

processes() {
    for id in $unmarked; do
        kill -0 "$id" && echo "$id"
    done
    printf '%s\n' /proc/[0-9]*/limits | xargs grep -ls "^Max file locks  *$mark " | cut -d/ -f3
}

signal() {
    found=$(processes | sort -u)
    [ -z "$found" ] || kill -s "$1" $found
}

sleep "$seconds" &
timer=$!
exec 3<&0
{
    # Java writes a line to dismiss this script. The end of the input means that Java has died.
    if ! read -r _ <&3; then
        signal TERM
        while [ -n "$(processes)" ] && kill -0 "$timer"; do
            sleep 0.1
        done
    fi
    kill -s KILL "$timer"
} &
reader=$!

if wait "$timer"; then
    kill -s KILL "$reader"
    # Again until no new process appears, because one may have forked in between.
    signal KILL
    while [ "$found" != "${before:-}" ]; do
        before=$found
        signal KILL
    done
fi
wait
