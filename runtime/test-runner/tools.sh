# shellcheck shell=bash
# Finds the tools of the integration tests, and offers them to the tests or hides them. ./kontor sources this file and defines `say`.
# Each program that is found gets a link in one folder, where kontor.testkit.tools.TestTools looks first.

# shellcheck source=runtime/test-runner/setup.sh
. "$(dirname "${BASH_SOURCE[0]}")/setup.sh"

tools_folder="${XDG_CACHE_HOME:-${HOME:-}/.cache}/kontor/test-tools"

all_tools() {
    printf '%s\n' postgresql pgbouncer mariadb nginx java17 rclone gradle promtool npm python3 chromium shellcheck perl git
    # The tests of failing and full disks run on Linux only.
    [[ "$OSTYPE" != linux* ]] || printf '%s\n' gcc prlimit
}

# Prints the names by which tests call a tool's programs. The first is searched for, and the others are next to it.
tool_programs() {
    case "$1" in
        postgresql) echo postgres initdb pg_basebackup ;;
        mariadb) echo mariadbd ;;
        npm) echo node npm npx ;;
        *) echo "$1" ;;
    esac
}

# Prints the PATH without the folders that this file adds to it.
path_without_tools() { tr : '\n' <<<"$PATH" | grep -vxF -e "$tools_folder/bin" -e "$tools_folder/forbidden" | paste -s -d : -; }

on_path() { PATH="$(path_without_tools)" type -aP "$@" || true; }

# Prints the places where a tool's first program may be, the preferred one first.
tool_candidates() {
    [[ "$1" != java17 ]] || printf '%s/bin/java\n' "${KONTOR_JAVA_17:-}" "${JAVA_17_HOME:-}" "${JAVA_HOME_17_X64:-}"
    installed_program "$1"
    case "$1" in
        postgresql)
            printf '%s/bin/postgres\n' /usr/lib/postgresql/15 /usr/pgsql-15 {/opt/homebrew,/usr/local}/opt/postgresql@15
            on_path postgres
            ;;
        pgbouncer) on_path pgbouncer /usr/sbin/pgbouncer ;;
        nginx) on_path nginx /usr/sbin/nginx ;;
        mariadb) on_path mariadbd /usr/sbin/mariadbd ;;
        java17)
            printf '%s/bin/java\n' /usr/lib/jvm/* "${HOME:-}"/{.sdkman/candidates/java,.jdks}/* \
                {,"${HOME:-}"}/Library/Java/JavaVirtualMachines/*/Contents/Home \
                {/opt/homebrew,/usr/local}/opt/openjdk@17/libexec/openjdk.jdk/Contents/Home
            ;;
        npm) on_path node ;;
        chromium)
            # The headless shell draws the same pages as the whole browser, with a fraction of its processor time.
            on_path chromium-headless-shell chromium chromium-browser google-chrome
            printf '%s\n' "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome" /Applications/Chromium.app/Contents/MacOS/Chromium
            ;;
        *) on_path "$1" ;;
    esac
}

# Whether the program $2 can serve as the tool $1. The versions of Java and Gradle are read from files, because a JVM starts slowly.
tool_works() {
    [[ -x "$2" ]] && case "$1" in
        # The tests run on the oldest version that Kontor supports.
        postgresql) [[ "$(as_server_user "$2" --version)" == *") 15."* && -x "${2%/*}/initdb" && -x "${2%/*}/pg_basebackup" ]] ;;
        pgbouncer) as_server_user "$2" --version ;;
        nginx) "$2" -v ;;
        java17) grep '^JAVA_VERSION="17[."]' "${2%/bin/java}/release" ;;
        rclone) [[ "$("$2" serve s3 --help)" == *--auth-key* ]] ;;
        gradle) printf '%s\n' "$(dirname "$(readlink -f "$2")")"/../{,libexec/}lib/gradle-core-*.jar | grep -E 'core-(9\.[1-9]|[1-9][0-9]\.)' ;;
        npm) [[ "$("$2" --version)" =~ ^v(2[6-9]|[3-9][0-9])\. && -x "${2%/*}/npm" ]] ;;
        python3) "$2" -c 'import json, urllib.request' ;;
        # Debian's gcc can be installed without the C library's headers.
        gcc) "$2" -E - <<<'#include <dlfcn.h>' ;;
        *) "$2" --version ;;
    esac
} </dev/null >/dev/null 2>&1

# Runs a command as the user that the tests give to PostgreSQL and PgBouncer, which refuse to run as root.
as_server_user() {
    if ((EUID == 0)); then (cd / && setpriv --reuid 65534 --regid 65534 --clear-groups "$@"); else "$@"; fi
}

# Prints the path of a tool's first program, or fails.
find_tool() {
    local candidate
    while IFS= read -r candidate; do
        if [[ "$candidate" == /* ]] && tool_works "$1" "$candidate"; then
            printf '%s\n' "$candidate"
            return 0
        fi
    done <<<"$(tool_candidates "$1")"
    return 1
}

missing_tools() {
    local tool
    for tool in $(all_tools); do
        find_tool "$tool" >/dev/null || echo "$tool"
    done
}

# Links a tool's programs, or removes their links and fails. A correct link is not touched, because another build may be using it.
link_tool() {
    local found name target=""
    found="$(find_tool "$1")" || true
    mkdir -p "$tools_folder/bin"
    for name in $(tool_programs "$1"); do
        if [[ -z "$target" ]]; then target="$found"; else target="${found%/*}/$name"; fi
        if [[ -z "$found" ]]; then
            rm -f "$tools_folder/bin/$name"
        elif [[ "$(readlink "$tools_folder/bin/$name")" != "$target" ]]; then
            ln -sf "$target" "$tools_folder/bin/$name"
        fi
    done
    [[ -n "$found" ]]
}

use_tools() {
    local tool
    PATH="$(path_without_tools)"
    for tool in $(all_tools); do
        link_tool "$tool" || true
    done
    unset TEST_TOOLS_FORBIDDEN
    export PATH="$tools_folder/bin:$PATH"
}

# Makes every use of a tool fail: TestTools reads the variable, and a shell finds a script that refuses in place of each program.
# Git stays, because the build itself asks it for changed files. The variable has no KONTOR_ prefix, since a node reports unknown ones.
forbid_tools() {
    local folder="$tools_folder/forbidden" tool name
    mkdir -p "$folder"
    cat >"$folder/.refuse.$$" <<'SCRIPT'
#!/bin/sh
echo "this test needs ${0##*/}, so it belongs to the integration group: add it to runtime/test-runner/groups.txt" >&2
exit 127
SCRIPT
    chmod +x "$folder/.refuse.$$"
    mv -f "$folder/.refuse.$$" "$folder/.refuse"
    for tool in $(all_tools); do
        for name in $(tool_programs "$tool"); do
            [[ "$name" == git || -L "$folder/$name" ]] || ln -sf .refuse "$folder/$name"
        done
    done
    PATH="$folder:$(path_without_tools)"
    export PATH TEST_TOOLS_FORBIDDEN=true
}
