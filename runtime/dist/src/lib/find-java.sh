# shellcheck shell=bash disable=SC2034 # the caller reads java_home
# Finds a Java that is new enough. Sourced by the launchers; needs only bash.

needed=25

say() { printf 'kontor: %s\n' "$*" >&2; }

# Prints the feature version (25) of the Java at $1, nothing when there is none.
feature() {
    [[ -x "$1/bin/java" ]] || return 0
    local version=""
    [[ -r "$1/release" ]] && version="$(sed -n 's/^JAVA_VERSION="\([^"]*\)".*/\1/p' "$1/release")"
    [[ -n "$version" ]] || version="$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p' | head -n 1)"
    version="${version#1.}"
    printf '%s' "${version%%[!0-9]*}"
}

new_enough() {
    local version
    version="$(feature "$1")"
    [[ -n "$version" ]] && ((version >= needed))
}

# Prints every folder that may hold a Java, the configured ones first.
candidates() {
    printf '%s\n' "${KONTOR_JAVA_HOME:-}" "${JAVA_HOME:-}"
    if command -v java >/dev/null; then
        local java
        java="$(readlink -f "$(command -v java)" 2>/dev/null || true)"
        # On macOS this file only forwards to a JDK, and /usr is not its home.
        [[ "$OSTYPE:$java" == darwin*:/usr/bin/java ]] || printf '%s\n' "${java%/bin/java}"
    fi
    printf '%s\n' /usr/lib/jvm/* "${HOME:-/}"/.sdkman/candidates/java/* "${HOME:-/}"/.jdks/* \
        /Library/Java/JavaVirtualMachines/*/Contents/Home {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
    if [[ -x /usr/libexec/java_home ]]; then
        /usr/libexec/java_home -v "$needed+" 2>/dev/null || true
    fi
}

# Sets java_home, or prints advice and exits.
find_java() {
    if [[ -n "${KONTOR_JAVA_HOME:-}" ]] && ! new_enough "$KONTOR_JAVA_HOME"; then
        say "KONTOR_JAVA_HOME is $KONTOR_JAVA_HOME, which is not a JDK $needed or newer."
        exit 1
    fi
    local candidate
    while IFS= read -r candidate; do
        if [[ -n "$candidate" ]] && new_enough "$candidate"; then
            java_home="$candidate"
            return
        fi
    done < <(candidates)
    say "Kontor needs a JDK $needed or newer and found none."
    say "Install one, for example: apt install temurin-25-jdk | brew install openjdk@25 | sdk install java 25-tem"
    say "or point KONTOR_JAVA_HOME at one."
    exit 1
}

# Java decodes arguments, variables and names of files as ASCII if there is no locale, as under cron, or if any part of it is not
# installed, as after ssh.
use_unicode_locale() {
    case "$(locale charmap 2>&1 || true)" in
        *ANSI_X3.4-1968* | *LC_ALL*) export LC_ALL=C.UTF-8 ;;
    esac
}
