#!/usr/bin/env bash
# Records what the built-in rules of a release do, as RELEASE/transcripts.ndjson.xz. Run it after ./kontor test, with Java 25 on the path.
#
#     transcripts.sh RELEASE
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

third_party="$(tr : '\n' <../target/test.classpath | grep -vE '/kontor-[^/]*$|/target/' | paste -sd:)"
java -cp "$1/libraries/*:$third_party" ../src/test/java/kontor/compatibility/Recorder.java <story.txt | xz -9 >"$1/transcripts.ndjson.xz"
