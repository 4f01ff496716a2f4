# shellcheck shell=bash disable=SC2154 # ./kontor defines home
# Chooses the tests of ./kontor test --quick from the changes that git sees.

# Prints the modules with changes: those not committed, and the commits that the upstream branch does not have; without any, the last commit's.
changed_modules() {
    local base file
    base="$(git -C "$home" merge-base HEAD '@{upstream}' 2>/dev/null || echo HEAD)"
    files() { git -C "$home" diff --name-only "$1" && git -C "$home" ls-files --others --exclude-standard; }
    [[ -n "$(files "$base")" ]] || base=HEAD~1
    files "$base" | while IFS= read -r file; do
        case "$file" in
            runtime/*/* | business-examples/*/*) printf '%s\n' "$file" | cut -d / -f 1,2 ;;
            pom.xml) printf '%s\n' runtime/vocabulary ;;
            # Documents, configuration, images: the tests of the node and of the installation read them.
            *) printf '%s\n' runtime/node ;;
        esac
    done | sort -u
}

# Prints these modules and all that depend on them.
with_dependents() {
    local all="$*" before="" module pom
    while [[ "$all" != "$before" ]]; do
        before="$all"
        for pom in "$home"/{runtime,business-examples}/*/pom.xml; do
            module="${pom#"$home/"}"
            module="${module%/pom.xml}"
            [[ " $all " == *" $module "* ]] || for changed in $all; do
                if grep -qF "<artifactId>$(artifact "$changed")</artifactId>" "$pom"; then
                    all+=" $module"
                    break
                fi
            done
        done
    done
    printf '%s' "$all"
}

artifact() {
    [[ ! -f "$home/$1/pom.xml" ]] || sed -n 's|^  <artifactId>\(.*\)</artifactId>$|\1|p' "$home/$1/pom.xml" | head -n 1
}

# Prints the tag expression for a change of these modules. Tests that are tagged slow never match. A test that takes
# seconds matches only after a change of the module that its tag names, as in when-store-changes.
quick_tags() {
    local module tags='!slow'
    for module in "$home"/{runtime,business-examples}/*/; do
        module="$(basename "$module")"
        # The tag of store counts for store-embedded too.
        [[ "$* " == *"/$module"[\ -]* ]] || tags+=" & !when-$module-changes"
    done
    printf '%s' "$tags"
}
