# shellcheck shell=bash disable=SC2154 # tools.sh sets tools_folder
# `./kontor setup`: installs the tools that tools.sh does not find, each into a folder of its own. It changes no package of the system.

# Prints a tool's package at conda-forge. A new version here replaces the installed one at the next setup.
conda_package() {
    case "$1" in
        postgresql) echo postgresql=15.18 ;;
        java17) echo openjdk=17.0.18 ;;
        rclone) echo rclone=1.73.3 ;;
        gradle) echo gradle=9.3.1 ;;
        npm) echo nodejs=26.10.0 ;;
        python3) echo python=3.12.15 ;;
        shellcheck) echo shellcheck=0.11.0 ;;
        gcc) echo gcc=14.3.0 ;;
    esac
}

install_tool() {
    case "$1" in
        # Only Debian's has ICU collations.
        postgresql) from_debian "$1" usr/lib/postgresql/15/bin/postgres postgresql-15 || from_conda "$1" bin/postgres ;;
        pgbouncer) from_debian "$1" usr/sbin/pgbouncer pgbouncer ;;
        nginx) from_debian "$1" usr/sbin/nginx nginx ;;
        mariadb) from_debian "$1" usr/sbin/mariadbd mariadb-server-core ;;
        java17) from_conda "$1" lib/jvm/bin/java || from_debian "$1" 'usr/lib/jvm/java-17-*/bin/java' openjdk-17-jre-headless ;;
        # Debian's rclone, Gradle and Node.js are too old. Gradle's dependency would be another JDK.
        rclone | gradle) from_conda "$1" "bin/$1" --no-deps ;;
        npm) from_conda "$1" bin/node ;;
        # The Prometheus of conda-forge lacks it. Since Debian 13 it has a package of its own.
        promtool) from_debian "$1" usr/bin/promtool promtool prometheus ;;
        python3 | shellcheck) from_conda "$1" "bin/$1" || from_debian "$1" "usr/bin/$1" "$1" ;;
        chromium) from_debian "$1" usr/lib/chromium/chromium-headless-shell chromium-headless-shell ;;
        gcc) from_conda "$1" bin/gcc ;;
        *) return 1 ;;
    esac
}

# Prints how the user can install a tool.
tool_advice() {
    local system=other
    ! command -v apt-get >/dev/null || system=debian
    [[ "$OSTYPE" != darwin* ]] || system=macos
    case "$system:$1" in
        macos:postgresql) echo "brew install postgresql@15" ;;
        macos:java17) echo "brew install openjdk@17" ;;
        macos:promtool) echo "brew install prometheus" ;;
        macos:npm) echo "brew install node" ;;
        macos:chromium) echo "brew install --cask google-chrome" ;;
        macos:*) echo "brew install $1" ;;
        *:postgresql) echo "put the programs of PostgreSQL 15 on the PATH: https://www.postgresql.org/download" ;;
        *:rclone) echo "put rclone 1.70 or newer on the PATH: https://rclone.org/install" ;;
        *:gradle) echo "put the bin folder of Gradle 9.1 or newer on the PATH: https://gradle.org/install" ;;
        *:npm) echo "put Node.js 26 or newer, with npm, on the PATH: https://nodejs.org/en/download" ;;
        *:promtool) echo "put Prometheus' promtool on the PATH: https://prometheus.io/download" ;;
        debian:java17) echo "sudo apt-get install openjdk-17-jre-headless" ;;
        debian:gcc) echo "sudo apt-get install gcc libc6-dev" ;;
        debian:mariadb) echo "sudo apt-get install --no-install-recommends mariadb-server-core" ;;
        debian:prlimit) echo "sudo apt-get install util-linux" ;;
        debian:*) echo "sudo apt-get install --no-install-recommends $1" ;;
        *:java17) echo "install a Java 17, and set KONTOR_JAVA_17 to its home" ;;
        *) echo "install $1 with the system's package manager" ;;
    esac
}

# Prints the folder of a tool. Under root the database servers run as another user, who usually cannot enter root's home.
tool_prefix() {
    if [[ "$EUID:$1" == 0:postgresql || "$EUID:$1" == 0:pgbouncer ]] && ! as_server_user test -x "$tools_folder" 2>/dev/null; then
        echo "/var/cache/kontor/test-tools/$1"
    else
        echo "$tools_folder/$1"
    fi
}

# Prints the name of the file that has the path of an installed program. It is written last, so an interrupted installation has none.
tool_receipt() { echo "$(tool_prefix "$1")/.installed-$(conda_package "$1")"; }

installed_program() { cat "$(tool_receipt "$1")" 2>/dev/null || true; }

accept_program() {
    tool_works "$1" "$2" || { say "  $2 does not work on this machine"; return 1; }
    echo "$2" >"$(tool_receipt "$1")"
}

# Runs a command, and shows the end of its output only if it fails.
quietly_install() {
    "$@" </dev/null >"$setup_work/output" 2>&1 || { tail -n 15 "$setup_work/output" | sed 's/^/    /' >&2; return 1; }
}

find_conda() { type -P micromamba || type -P mamba || type -P "${MAMBA_EXE:-}" || type -P conda || type -P "${CONDA_EXE:-}"; }

# Arguments: the tool, its program in the package, and options for conda.
from_conda() {
    local conda prefix package
    conda="$(find_conda)" || return 1
    prefix="$(tool_prefix "$1")" package="$(conda_package "$1")"
    say "  installing $package from conda-forge into $prefix"
    rm -rf "$prefix"
    quietly_install env CONDA_PKGS_DIRS="$setup_work/conda" \
        "$conda" create -y -q -p "$prefix" --override-channels -c conda-forge "${@:3}" "$package" &&
        accept_program "$1" "$prefix/$2"
}

# Fetches package lists of our own, which needs no root. The system's hooks are left out, because they notify its services.
update_apt() {
    [[ ! -f "$setup_work/apt.conf" ]] || return 0
    mkdir -p "$setup_work"/apt/{lists,archives}/partial
    cat >"$setup_work/apt.conf" <<CONF
Dir::State::lists "$setup_work/apt/lists";
Dir::Cache "$setup_work/apt";
Dir::Cache::archives "archives";
Dir::Cache::pkgcache "pkgcache.bin";
Debug::NoLocking "true";
Acquire::Languages "none";
Acquire::Retries "3";
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
CONF
    say "  fetching the lists of Debian packages"
    # One unreachable source fails the update, while the others may have all that is needed.
    quietly_install own_apt update || true
}

own_apt() { apt-get -c "$setup_work/apt.conf" -q -y "$@"; }

# Arguments: the tool, a pattern for its program in the package, and the names that the package may have.
from_debian() {
    local prefix package
    command -v apt-get >/dev/null || return 1
    update_apt
    prefix="$(tool_prefix "$1")"
    for package in "${@:3}"; do
        own_apt --simulate install "$package" >/dev/null 2>&1 || continue
        say "  unpacking the Debian package $package into $prefix"
        quietly_install unpack_debian "$package" "$prefix" && wrap_programs "$1" "$prefix" "$(compgen -G "$prefix/$2")"
        return
    done
    say "  apt offers no package $3; its sources may lack it or be unreachable"
    return 1
}

# Unpacks the package $1, with the dependencies that the system lacks, into the folder $2. No script of a package runs.
unpack_debian() {
    local file target
    rm -rf "$2" "$setup_work"/apt/archives/*.deb
    mkdir -p "$2" && own_apt install --download-only --reinstall --no-install-recommends "$1" || return 1
    for file in "$setup_work"/apt/archives/*.deb; do
        # The C library must match the system's loader.
        [[ "$file" == */libc6_* ]] || dpkg-deb -x "$file" "$2" || return 1
    done
    # Absolute links, such as those from Java's home to /etc, must lead to the unpacked files.
    find "$2" -lname '/*' | while IFS= read -r file; do
        target="$2$(readlink "$file")"
        [[ ! -e "$target" ]] || ln -sfn "$target" "$file"
    done
}

# Writes scripts that start the programs of the tool $1 with the libraries in the folder $2. Its first program is $3.
wrap_programs() {
    local name others
    # Java finds its libraries by itself.
    [[ "$1" != java17 ]] || { accept_program "$1" "$3"; return; }
    read -r _ others <<<"$(tool_programs "$1")"
    mkdir -p "$2/wrappers"
    for name in "${3##*/}" $others; do
        wrapper_script "$2" "${3%/*}/$name" >"$2/wrappers/$name" && chmod +x "$2/wrappers/$name" || return 1
    done
    accept_program "$1" "$2/wrappers/${3##*/}"
}

wrapper_script() {
    local libraries
    libraries="$(printf '%s:' "$1"/{usr/,}lib/*-linux-gnu*{,/pulseaudio})"
    printf '#!/bin/bash\nexport LD_LIBRARY_PATH=%q\n' "${libraries%:}"
    # A browser cannot lay out text on a system without fonts.
    [[ ! -f "$1/etc/fonts/fonts.conf" ]] || printf 'export FONTCONFIG_PATH=%q XDG_DATA_HOME=%q\n' "$1/etc/fonts" "$1/usr/share"
    printf 'exec %q "$@"\n' "$2"
}

# Waits until no other setup runs, and sets setup_work to an empty folder for downloads. The lock names its owner's process.
lock_setup() {
    local lock="$tools_folder/lock" owner announced=""
    until ln -s "$$" "$lock" 2>/dev/null; do
        owner="$(readlink "$lock")" || { ln -s "$$" "$lock" && break; } || exit 1
        if [[ "$owner" != "$$" ]] && kill -0 "$owner" 2>/dev/null; then
            [[ "$announced" == "$owner" ]] || say "waiting for process $owner; if that is not another ./kontor setup, delete $lock"
            announced="$owner"
            sleep 1
        else
            rm -f "$lock" || exit 1
        fi
    done
    setup_work="$tools_folder/downloads"
    trap 'rm -rf "$setup_work" "$tools_folder/lock"' EXIT
    trap 'exit 130' HUP INT TERM
    rm -rf "$setup_work"
    mkdir "$setup_work"
}

install_missing() (
    umask 022
    mkdir -p "$tools_folder" || { say "cannot create $tools_folder; set XDG_CACHE_HOME to a writable folder"; exit 1; }
    lock_setup
    for tool in "$@"; do
        ! link_tool "$tool" || continue
        say "$tool is missing"
        began=$SECONDS
        if install_tool "$tool" && link_tool "$tool"; then say "  installed in $((SECONDS - began)) s"; fi
    done
)

# Prints where each of these tools is, and what to do about the missing ones. Fails if there are any.
report_tools() {
    local tool found advice="" by_conda=""
    for tool in "$@"; do
        if found="$(find_tool "$tool")"; then
            printf '  %-11s %s\n' "$tool" "$found"
        else
            advice+="$(printf '\n  %-11s %s' "$tool" "$(tool_advice "$tool")")"
            [[ -z "$(conda_package "$tool")" ]] || by_conda+=" $tool"
        fi
    done
    [[ -n "$advice" ]] || { say "these tools are ready for ./kontor test --integration"; return 0; }
    say "these tools are missing. Where ./kontor setup cannot install one, do this:$advice"
    [[ -z "$by_conda" ]] || find_conda >/dev/null ||
        say "or install micromamba (https://mamba.readthedocs.io), which needs no root; ./kontor setup then installs:$by_conda"
    return 1
}

setup_usage() {
    echo "Usage: ./kontor setup [--check] [TOOL...]"
    echo "Installs the missing tools of the integration tests into $tools_folder."
    echo "  --check  only shows which tools are found, and where"
    echo "  TOOL     by default all: $(all_tools | paste -s -d ' ' -)"
}

setup_tools() {
    local argument check="" tools=()
    for argument in "$@"; do
        case "$argument" in
            --check) check=true ;;
            -h | --help) setup_usage; return 0 ;;
            *)
                grep -qxF -e "$argument" <<<"$(all_tools)" || { say "'$argument' is neither an option nor a tool"; setup_usage >&2; return 2; }
                tools+=("$argument")
                ;;
        esac
    done
    ((${#tools[@]})) || read -r -a tools <<<"$(all_tools | paste -s -d ' ' -)"
    [[ -n "$check" ]] || install_missing "${tools[@]}" || return
    report_tools "${tools[@]}"
}
