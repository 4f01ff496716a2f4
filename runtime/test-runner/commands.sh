# shellcheck shell=bash disable=SC2154 # ./kontor defines home, java_home, version, installation, jar and build_log
# The commands test, setup and lint of ./kontor. Maven builds once, and then TestRun starts the tests.

runner=runtime/test-runner
# Its time is the start of the last successful build of all modules with their tests.
stamp="$home/target/tests.built"

# shellcheck source=runtime/test-runner/tools.sh
. "$home/$runner/tools.sh"
# shellcheck source=runtime/test-runner/changed.sh
. "$home/$runner/changed.sh"

test_usage() {
    cat <<'USAGE'
Usage: ./kontor test [options] [CLASS[#METHOD]...]

  (no option)     The checks, the unit, simulator and example tests, and a real node end to end. Needs only a JDK and Maven.
  --integration   The other tests: whole nodes, PostgreSQL, Cassandra, S3, browser, Gradle, clusters. Run ./kontor setup first.
  --all           Both of the above.
  --long          Both at their full sizes, and the tests that take minutes each. This takes hours.
  --failed        The classes that have failed and not passed since, with the same seed and sizes.
  --quick         The unit tests of the changed modules and their dependents.
  CLASS           A class of any module and group: StepsTest, 'Flow*Test', 'StepsTest#aSleep*', or the path of its source.
  -Dname=value    A system property of the tests, such as -Dkontor.seed=42. -Dtest, -Dit.test and -Dgroups select as in Maven.

Other options go to Maven. For example, -pl runtime/kernel -am builds and tests a module and those that it depends on.
USAGE
}

refuse() {
    say "$@"
    exit 2
}

# Sets scope, patterns, properties and maven_options.
parse_test_options() {
    local wanted="" implied=default
    while [[ $# -gt 0 ]]; do
        case "$1" in
            -h | --help) test_usage && exit ;;
            --integration | --all | --failed | --quick)
                [[ -z "$wanted" || "$1" == "--$wanted" ]] || refuse "--$wanted and $1 select different tests; give one of them"
                wanted="${1#--}"
                ;;
            --long) implied=all properties+=(-Dkontor.chaos=long) ;;
            -D | --define) set -- "" "-D${2:-}" "${@:3}" ;;
            -Dtest=* | -Dit.test=*) implied=all patterns+=",${1#*=}" ;;
            -Dgroups=* | -Dkontor.chaos=long) implied=all properties+=("$1") ;;
            -D*) properties+=("$1") ;;
            -pl | -rf | -[PTstlb] | -g[st] | --projects | --resume-from | --activate-profiles | --threads | --*settings | --*toolchains)
                [[ $# -gt 1 ]] || refuse "$1 needs a value; ./kontor test --help has an example"
                maven_options+=("$1" "$2")
                shift
                ;;
            clean) maven -q clean ;;
            -* | install) maven_options+=("$1") ;;
            *) implied=all patterns+=",${1##*src/test/java/}" ;;
        esac
        shift
    done
    scope="${wanted:-$implied}" patterns="${patterns#,}"
}

# True when a source was changed, added or removed after this file was written.
sources_changed_since() {
    [[ ! -f "$1" ]] || [[ -n "$(find "$home/pom.xml" "$home/conf" "$home/runtime" "$home/business-examples" \
        \( -name target -o -name node_modules \) -prune -o \
        \( -path "$home/*/src/*" -o -name pom.xml -o -path "$home/conf/*" \) -newer "$1" -print -quit)" ]]
}

# Prints the modules whose class path Maven has written; with an argument, only those written after that file.
built_modules() {
    (cd "$home" && find runtime business-examples -maxdepth 4 -path '*/target/test.classpath' ${1:+-newer "$1"}) |
        sed 's|/target/test.classpath$||' | sort
}

# Prints the modules of the classes that the patterns name, separated by commas. Prints nothing if one is not a plain name.
modules_of_patterns() {
    local pattern found all="" list
    IFS=, read -r -a list <<<"$patterns"
    for pattern in ${list[@]+"${list[@]}"}; do
        pattern="${pattern%%#*}"
        pattern="${pattern%.java}"
        found="$(cd "$home" && find {runtime,business-examples}/*/src/test/java -name "${pattern##*[./]}.java")"
        [[ -n "$found" ]] || return 0
        all+="$found"$'\n'
    done
    printf '%s' "$all" | cut -d / -f 1,2 | sort -u | paste -s -d , -
}

# Builds the tests without running them. --fail-at-end shows the compile errors of all independent modules.
package_tests() {
    mkdir -p "$home/target"
    touch "$stamp.started"
    package "$@" -T1C --fail-at-end -DskipTests ${properties[@]+"${properties[@]}"}
}

# Builds as little as the selection allows, and sets modules to those in which to look for tests.
build_tests() {
    local named
    named="$(modules_of_patterns)"
    if [[ ${#maven_options[@]} -gt 0 ]]; then
        # The user's -pl may leave the runner out.
        package_tests '-P!checks' -pl "$runner"
        package_tests '-P!checks' "${maven_options[@]}"
        modules="$(built_modules "$stamp.started")"
        return
    elif [[ "${KONTOR_BUILD:-}" == never ]] || { [[ -f "$jar" ]] && ! sources_changed_since "$stamp"; }; then
        [[ -f "$home/$runner/target/test.classpath" ]] || refuse "the tests are not built; run this once without KONTOR_BUILD=never"
    elif [[ -n "$named" ]]; then
        package_tests '-P!checks' -pl "$named,$runner" -am
    else
        say "building all modules with their tests (two minutes; longer the first time, for downloads) ..."
        package_tests '-P!checks'
        mv "$stamp.started" "$stamp"
    fi
    modules="${named//,/ }"
    [[ -n "$modules" ]] || modules="$(built_modules)"
}

# Narrows the run to the unit tests of the changed modules and their dependents.
select_quick() {
    local changed affected module selected=""
    changed="$(changed_modules | tr '\n' ' ')"
    affected="$(with_dependents "$changed")"
    for module in $modules; do
        [[ " $affected " != *" $module "* ]] || selected+=" $module"
    done
    say "unit tests of:$selected"
    modules="$selected" scope=default
    properties+=("-Dgroups=$(quick_tags "$changed")" -DskipITs -Dsurefire.failIfNoSpecifiedTests=false)
}

# A run of a whole group stops before the build if it lacks a tool. A narrower one may not need that tool.
require_tools() {
    [[ "$scope" == integration || "$scope" == all ]] && [[ -z "$patterns" && ${#maven_options[@]} -eq 0 ]] || return 0
    local missing
    missing="$(use_tools && missing_tools | paste -s -d ' ' -)"
    [[ -z "$missing" ]] || refuse "the integration tests need tools that are not installed: $missing. Run ./kontor setup first."
}

start_runner() {
    local libraries repository
    libraries="$(cat "$home/$runner/target/test.classpath")"
    repository="${libraries%%/org/junit/*}"
    [[ -z "$patterns" ]] || properties+=("-Dtest=$patterns")
    cd "$home" || exit
    # shellcheck disable=SC2086 # one module a word
    JAVA_HOME="$java_home" exec "$java_home/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
        -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=WARN \
        -cp "$home/$runner/target/classes:$libraries" kontor.testrunner.TestRun "$scope" $modules \
        "-DlocalRepository=${repository##*:}" "-Dkontor.archive=$installation" "-Dkontor.version=$version" \
        ${properties[@]+"${properties[@]}"}
}

test_command() {
    local scope modules patterns="" properties=() maven_options=()
    parse_test_options "$@"
    if [[ " $* " =~ \ -D(skipTests|maven\.test\.skip)(=true)?\  ]]; then
        package_tests '-P!checks' ${maven_options[@]+"${maven_options[@]}"}
        return
    fi
    require_tools
    build_tests
    [[ "$scope" != quick ]] || select_quick
    if [[ "$scope" == default ]]; then forbid_tools; else use_tools; fi
    start_runner
}

setup_command() { setup_tools "$@"; }

# The tests that follow use this build, so CI compiles once.
lint_command() {
    local status=0 properties=()
    [[ $# -eq 0 ]] || refuse "./kontor lint takes no options, and was given: $*"
    use_tools
    if command -v shellcheck >/dev/null; then
        (cd "$home" && shellcheck -x kontor .ci/run "$runner"/*.sh runtime/site/build) || status=1
    else
        say "the scripts cannot be checked, because shellcheck is not installed. Run ./kontor setup first."
        status=1
    fi
    # The linters are plugins of the compiler, which would skip the classes that were built without them.
    rm -rf "$stamp" "$home"/{runtime/*,business-examples/*,business-examples/shop/client}/target/{classes,test-classes}
    say "compiling all modules with Error Prone and NullAway ..."
    # Unlike the other builds, this one is long enough for the C2 compiler to pay off.
    MAVEN_OPTS="-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=100 -XX:MaxInlineLevel=6 ${MAVEN_OPTS:-}" package_tests
    mv "$stamp.started" "$stamp"
    say "the compiler found no errors; its $(grep -c '^\[WARNING\].*\.java:' "$build_log" || true) warnings are in $build_log"
    return "$status"
}
