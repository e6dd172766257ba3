# Compiles the core of the Java SDK, and exports the CLASSPATH of a program that uses it. Sourced, never run.
# shellcheck shell=bash

tests="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
root="$(cd "$tests/../../.." && pwd)"
output="$root/.build/java"

# For a JVM that runs briefly, beside many others.
quick_start=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xms32m)

# Compiles sources against CLASSPATH, and adds the result to it. The arguments are a name, and files or folders.
# Each version of the sources gets its own folder, so a running program never loses its classes.
compile() {
    local files classes
    mapfile -t files < <(find "${@:2}" -name '*.java' | sort)
    classes="$output/$1-$(cat "${files[@]}" - <<<"$CLASSPATH" | cksum | cut -d ' ' -f 1)"
    mkdir -p "$output"
    [[ -d "$classes" ]] || (
        flock 9
        [[ -d "$classes" ]] || {
            javac "${quick_start[@]/#/-J}" --release 17 -encoding UTF-8 -Xlint:all,-path -Werror \
                -d "$classes.draft" "${files[@]}" >&2 && mv "$classes.draft" "$classes"
        }
    ) 9>"$output/lock" || return
    CLASSPATH="$classes${CLASSPATH:+:$CLASSPATH}"
}

export CLASSPATH=""
compile core "$root"/Sources/SDK/Java/src/main/java/bandera/{*.java,internal}
