# The languages whose SDKs this machine can test. Sourced after common.sh, never run.
# shellcheck shell=bash

missing_languages() {
    command -v node >/dev/null || echo nodejs
    command -v go >/dev/null || echo golang-go
    # Go's race detector needs a C compiler.
    command -v gcc >/dev/null || echo gcc
    [[ " ${BANDERA_LANGUAGES:-} " != *" java "* ]] || missing_java
}

missing_java() {
    local plugin plugins=/usr/share/maven-repo/org/apache/maven/plugins
    command -v javac >/dev/null || echo default-jdk-headless
    [[ -x /usr/bin/mvn ]] || echo maven
    [[ -x /usr/bin/checkstyle ]] || echo checkstyle
    [[ -e /usr/share/java/junit-platform-console.jar ]] || echo junit5
    [[ -e /usr/share/java/jakarta-servlet-api.jar ]] || echo libjakarta-servlet-api-java
    [[ -e /usr/share/java/jakarta-annotation-api.jar ]] || echo libjakarta-annotation-api-java
    [[ -e /usr/share/java/tomcat10-embed-core.jar ]] || echo libtomcat10-embed-java
    [[ -d "$plugins/maven-surefire-plugin" ]] || echo libsurefire-java
    for plugin in compiler install jar resources; do
        [[ -d "$plugins/maven-$plugin-plugin" ]] || echo "libmaven-$plugin-plugin-java"
    done
}

# Removes the languages from BANDERA_LANGUAGES whose installed version is older than their SDK supports.
select_languages() {
    local language found needed selected=""
    for language in ${BANDERA_LANGUAGES:-node python go}; do
        found="" needed=""
        case "$language" in
            node)
                found="$(node -p process.versions.node)"
                needed="$(sed -n 's/.*"node": ">=\([0-9.]*\)".*/\1/p' "$root/Sources/SDK/Node/package.json")"
                ;;
            go)
                found="$(go version | sed 's/[^0-9]*\([0-9.]*\).*/\1/')"
                needed="$(sed -n 's/^go //p' "$root/Sources/SDK/Go/go.mod")"
                ;;
            java)
                found="$(javac -version 2>&1 | sed -n 's/^javac //p')"
                needed="$(sed -n 's/.*<maven.compiler.release>\([0-9]*\)<.*/\1/p' "$root/Sources/SDK/Java/pom.xml")"
                ;;
        esac
        if printf '%s\n' "$needed" "$found" | sort -V -C; then
            selected+=" $language"
        else
            echo "SKIPPED: the ${language^} SDK does not support $language $found: put $language $needed or newer on the PATH"
        fi
    done
    export BANDERA_LANGUAGES="$selected"
}
