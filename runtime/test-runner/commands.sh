# shellcheck shell=bash disable=SC2154 # ./kontor defines home, java_home, version, installation, jar and build_log
# The commands test, setup and lint of ./kontor. Maven builds once, and then TestRun starts the tests.

runner=runtime/test-runner
# Its time is the start of the last successful build of all modules with their tests.
stamp="$home/target/tests.built"
lock="$home/target/tests.lock"

# shellcheck source=runtime/test-runner/tools.sh
. "$home/$runner/tools.sh"
# shellcheck source=runtime/test-runner/changed.sh
. "$home/$runner/changed.sh"

test_usage() {
    cat <<'USAGE'
Usage: ./kontor test [options] [CLASS[#METHOD]...]

  (no option)     The checks, the unit and example tests, a tenth of the simulators' seeds, and a real node end to end.
                  Needs only a JDK and Maven.
  --integration   All fixed seeds, planted bugs, whole nodes, PostgreSQL, Cassandra, S3, browser, Gradle, clusters.
                  Run ./kontor setup first.
  --all           Both of the above.
  --long          Both at their full sizes, and the scenarios that are repeated on further stores. This takes hours.
  --failed        The classes that failed or were interrupted and have not passed since, with the same seed and sizes.
  --quick         The unit tests of the changed modules and their dependents.
  --explore TIME  Plays new seeds in all simulators and generators, or in the given classes, for a time such as 20m.
  --partition N/M One of M shares of the selected classes, balanced by their saved times: 1/2, and later or elsewhere 2/2.
  --save-times    Runs no tests, but saves the times of the last runs in runtime/test-runner/times.txt, which orders and
                  partitions the classes.
  CLASS           A class of any module and group: StepsTest, 'Flow*Test', 'StepsTest#aSleep*', or the path of its source.
  -Dname=value    A system property of the tests, such as -Dkontor.seed=42. -Dtest, -Dit.test and -Dgroups select as in Maven.

Other options go to Maven. For example, -pl runtime/kernel -am builds and tests a module and those that it depends on.
Add --all to include their integration tests.
USAGE
}

refuse() {
    say "$@"
    exit 2
}

missing_test_tools() { (use_tools && missing_tools | sed /shellcheck/d | paste -s -d ' ' -); }

# Most simulators need only a JDK, so missing tools narrow an exploration instead of preventing it.
scope_of_exploration() {
    if [[ -z "$(missing_test_tools)" ]]; then
        echo all
    else
        say "the integration tests are not explored, because their tools are missing; ./kontor setup installs them"
        echo default
    fi
}

# Sets scope, patterns, properties and maven_options.
parse_test_options() {
    local wanted="" implied=default explores="" splits="" saves=""
    while [[ $# -gt 0 ]]; do
        case "$1" in
            -h | --help) test_usage && exit ;;
            --integration | --all | --failed | --quick)
                [[ -z "$wanted" || "$1" == "--$wanted" ]] || refuse "--$wanted and $1 select different tests; give one of them"
                wanted="${1#--}"
                ;;
            --long | -Dkontor.chaos=long) implied=all properties+=(-Dkontor.chaos=long) ;;
            --save-times) saves=true ;;
            --explore=* | --partition=*) set -- "" "${1%%=*}" "${1#*=}" "${@:2}" ;;
            --explore | --partition)
                [[ "${2:-}" == [0-9]* ]] || refuse "$1 was given \"${2:-}\"; write it like --explore 20m or --partition 1/2"
                [[ "$1" == --explore || ("$2" =~ ^([1-9][0-9]{0,2})/([1-9][0-9]{0,2})$ && ${BASH_REMATCH[1]} -le ${BASH_REMATCH[2]}) ]] ||
                    refuse "--partition was given \"$2\"; write the number of a share and the number of shares, up to 999, like 1/2 or 2/2"
                if [[ "$1" == --explore ]]; then explores=true; else splits=true; fi
                properties+=("-Dkontor.test.${1#--}=$2")
                shift
                ;;
            -D | --define) set -- "" "-D${2:-}" "${@:3}" ;;
            "" | -Dtest= | -Dit.test=) refuse "the name of a test is empty; give a class, such as StepsTest, or leave it out" ;;
            -Dtest=* | -Dit.test=*) implied=all patterns+=",${1#*=}" ;;
            -Dgroups=*) implied=all properties+=("$1") ;;
            -D*) properties+=("$1") ;;
            -pl | -rf | -[PTstlb] | -g[st] | --projects | --resume-from | --activate-profiles | --threads | --*settings | --*toolchains)
                [[ $# -gt 1 ]] || refuse "$1 needs a value; ./kontor test --help has an example"
                maven_options+=("$1" "$2")
                shift
                ;;
            clean) lock_checkout && maven -q clean ;;
            --*)
                grep -qE -e "${1%%=*}( |\$)" <<<"$(maven --help)" || refuse "$1 is no option of Maven or of this command; see ./kontor test --help"
                maven_options+=("$1")
                ;;
            -* | install) maven_options+=("$1") ;;
            *) implied=all patterns+=",${1##*src/test/java/}" ;;
        esac
        shift
    done
    [[ -z "$saves" ]] || refuse "--save-times takes no other option. Run the tests first, and then ./kontor test --save-times."
    [[ -z "$explores$splits" || ("$wanted" != failed && "$wanted" != quick) ]] ||
        refuse "--$wanted selects tests by the state of this checkout, and does not combine with --explore or --partition"
    [[ -z "$explores" || "${wanted:-$implied}" != default ]] || implied="$(scope_of_exploration)"
    scope="${wanted:-$implied}" patterns="${patterns#,}"
}

# A second build would replace the jars under running tests. The lock is a link whose target is its owner's process id.
lock_checkout() {
    local owner
    mkdir -p "$home/target"
    if owner="$(readlink "$lock")" && { [[ "$owner" == "$$" ]] || ! kill -0 "$owner" 2>/dev/null; }; then rm -f "$lock"; fi
    ln -s "$$" "$lock" 2>/dev/null ||
        refuse "process $owner is building or testing in $home. Wait for it, or delete $lock if it is not ./kontor."
    trap 'rm -f "$lock"' EXIT
    # Bash handles a trapped signal only after Maven has ended, so no build outlives the lock.
    trap 'exit 143' TERM
}

# True when a source or a file of the installation was changed, added or removed after this file was written.
sources_changed_since() {
    [[ ! -f "$1" ]] || [[ -n "$(cd "$home" && find pom.xml ./*.md conf docs runtime business-examples \
        \( -name target -o -name node_modules \) -prune -o \
        \( -path '*/src/*' -o -name pom.xml -o -name '*.md' -o -name 'try*.sh' -o -path 'conf/*' -o -path 'docs/*' \) \
        -newer "$1" -print -quit)" ]]
}

modules_with_tests() {
    (cd "$home" && find runtime business-examples -maxdepth 5 -name target -prune -o -path '*/src/test/java' -print) |
        sed 's|/src/test/java$||' | sort
}

# Prints those of the selected modules that are not built.
unbuilt_modules() {
    local module
    for module in $modules $runner; do
        [[ -f "$home/$module/target/test.classpath" && -d "$home/$module/target/test-classes" ]] || printf ' %s' "$module"
    done
}

modules_of_last_build() {
    local module
    for module in $(modules_with_tests); do
        [[ ! "$home/$module/target/test.classpath" -nt "$stamp.started" ]] || echo "$module"
    done
}

# Prints the modules with failed classes, separated by commas.
modules_of_failures() {
    local failed="$home/target/test-reports/failed.properties" module
    for module in $(modules_with_tests); do
        ! grep -qsF "$module\\ " "$failed" || echo "$module"
    done | paste -s -d , -
}

# Maven would leave the copy of a deleted resource on the class path.
clear_removed_resources() {
    local folder target
    for folder in "$home"/{runtime,business-examples}/*/src/{main,test}/resources; do
        target="${folder%/src/*}/target"
        [[ -z "$(find "$folder" -type d -newer "$target/test.classpath" 2>/dev/null)" ]] || rm -rf "$target"/{classes,test-classes}
    done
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
    clear_removed_resources
    touch "$stamp.started"
    package "$@" -T1C --fail-at-end -DskipTests ${properties[@]+"${properties[@]}"}
}

# Builds as little as the selection allows, and sets modules to those in which to look for tests.
build_tests() {
    # Listing the libraries for the archive's bill of materials takes seconds. The build of ./kontor lint does it.
    local named lean=('-P!checks' -Dcyclonedx.skip)
    named="$(modules_of_patterns)"
    # Without a failure, only the runner is needed to say so.
    [[ "$scope" != failed ]] || { named="$(modules_of_failures)" && named="${named:-$runner}"; }
    modules="${named//,/ }"
    [[ -n "$modules" ]] || modules="$(modules_with_tests)"
    if [[ ${#maven_options[@]} -gt 0 ]]; then
        # The user's -pl may leave the runner out.
        package_tests "${lean[@]}" -pl "$runner"
        package_tests "${lean[@]}" "${maven_options[@]}"
        modules="$(modules_of_last_build)"
    elif [[ "${KONTOR_BUILD:-}" == never ]] || { [[ -f "$jar" && -z "$(unbuilt_modules)" ]] && ! sources_changed_since "$stamp"; }; then
        : # Nothing needs building.
    elif [[ -n "$named" ]]; then
        package_tests "${lean[@]}" -pl "$named,$runner" -am
    else
        say "building all modules with their tests (two minutes; longer the first time, for downloads) ..."
        package_tests "${lean[@]}"
        mv "$stamp.started" "$stamp"
    fi
    [[ -z "$(unbuilt_modules)" ]] ||
        refuse "these modules have tests that are not built:$(unbuilt_modules). Unset KONTOR_BUILD, and check that pom.xml lists them."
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
    properties+=("-Dgroups=$(quick_tags "$changed")" -DskipITs)
    [[ -n "$patterns" ]] || properties+=(-Dsurefire.failIfNoSpecifiedTests=false)
}

# A run of a whole group stops before the build if it lacks a tool. A narrower one may not need that tool.
require_tools() {
    [[ "$scope" == integration || "$scope" == all ]] && [[ -z "$patterns" && ${#maven_options[@]} -eq 0 ]] || return 0
    local missing
    missing="$(missing_test_tools)"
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

save_times() {
    scope=default modules="" properties=(-Dkontor.test.save-times)
    lock_checkout
    [[ -z "$(unbuilt_modules)" ]] || refuse "this checkout has no times to save; run ./kontor test first"
    start_runner
}

test_command() {
    local scope modules patterns="" properties=() maven_options=()
    [[ "$*" != --save-times ]] || save_times
    parse_test_options "$@"
    lock_checkout
    if [[ " $* " =~ \ -D(skipTests|maven\.test\.skip)(=true)?\  ]]; then
        package_tests '-P!checks' ${maven_options[@]+"${maven_options[@]}"}
        return
    fi
    require_tools
    build_tests
    [[ "$scope" != quick ]] || select_quick
    # The plain command needs no writable cache folder.
    if [[ "$scope" == default ]]; then tools_folder="$home/target/test-tools" forbid_tools; else use_tools; fi
    start_runner
}

setup_command() { setup_tools "$@"; }

# Builds the agent SharedLinters into target/linters.
build_linter_agent() {
    local folder="$home/target/linters"
    mkdir -p "$folder"
    maven_project="$home/$runner/linters.xml" maven -q dependency:build-classpath -DincludeScope=runtime "-Dmdep.outputFile=$folder/jars"
    "$java_home/bin/javac" -d "$folder" "$home/$runner/src/main/java/kontor/testrunner/SharedLinters.java"
    echo "Premain-Class: kontor.testrunner.SharedLinters" >"$folder/manifest"
    "$java_home/bin/jar" -c -f "$folder/agent.jar" -m "$folder/manifest" -C "$folder" kontor
}

# The tests that follow use this build, so CI compiles once.
lint_command() {
    local status=0 properties=()
    case "$*" in
        "") ;;
        # A warning fails no build, and most of the checks only warn.
        --errors-only) properties=(-Derrorprone.warnings=-XepDisableAllWarnings) ;;
        *) refuse "./kontor lint takes only --errors-only, and was given: $*" ;;
    esac
    lock_checkout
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
    build_linter_agent
    # The paths are relative, because Maven splits its options at spaces.
    local agent=-javaagent:target/linters/agent.jar=target/linters/jars
    cd "$home" || exit
    # Unlike the other builds, this one is long enough for the C2 compiler to pay off.
    MAVEN_OPTS="$agent -XX:TieredStopAtLevel=4 -XX:FreqInlineSize=100 -XX:MaxInlineLevel=6 ${MAVEN_OPTS:-}" package_tests
    mv "$stamp.started" "$stamp"
    if [[ $# -eq 0 ]]; then
        say "the compiler found no errors; its $(grep -c '^\[WARNING\].*\.java:' "$build_log" || true) warnings are in $build_log"
    fi
    return "$status"
}
