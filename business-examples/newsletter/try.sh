#!/usr/bin/env bash
# Plays a week of the newsletter against a running node and says what happened: a draft is written, an editor approves it,
# paid subscribers get all of it and free ones the beginning. Needs curl. Exits with 1 at the first unexpected
# result. Every subscriber on the node gets these mails.
#
#   KONTOR_URL  the node's address (http://127.0.0.1:8080)
#   KONTOR_KEY  a key, if the node requires one
set -euo pipefail
# shellcheck source=../try-lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../try-lib.sh"

json=(-H 'Content-Type: application/json')

subscribe() { expect 201 POST /db/Person "${json[@]}" -d "{\"id\":\"$1-$tag\",\"email\":\"$1-$tag@example.com\",\"subscription\":\"$2\"}" >/dev/null; }

# count WHAT NUMBER NOUN WHERE: waits until that many rows match.
count() { until_has "$1" "/db/$3/count" "\"count\" *: *$2\\b" -- -G --data-urlencode "where=$4"; }

step "1. Ada pays for the newsletter, Bob does not"
subscribe ada paid
subscribe bob free

step "2. Monday: a model writes a draft (we do not wait for Monday)"
answer=$(expect '2??' POST /schedules/NewsletterBusiness.content/run "${json[@]}") || exit 1
run=$(run_of "$answer" 'NewsletterBusiness\.content') || exit 1
until_has "the rule content has run" "/runs/$run" '"state" *: *"completed"'
answer=$(get "/runs/$run") || exit 1
article=$(grep -Eo '"target" *: *"Article/[^"]+"' <<<"$answer" | head -n 1 | cut -d/ -f2 | tr -d '"')
until_has "the article $article is a draft" "/db/Article/$article" '"status" *: *"draft"'

step "3. The editor reviews and approves it"
open="{\"about\":\"Article/$article\",\"state\":\"open\"}"
until_has "there is a task for editor@example.com" /db/Task '"assignee" *: *"editor@example.com"' '"kind" *: *"review"' -- \
    -G --data-urlencode "where=$open"
answer=$(get /db/Task -G --data-urlencode "where=$open") || exit 1
task=$(first_id "$answer")
expect 200 POST "/db/Task/$task/complete" "${json[@]}" -d '{"outcome":"approved"}' >/dev/null
until_has "it is published" "/db/Article/$article" '"status" *: *"published"'
until_has "and has gone out" "/db/Mailing/$article" '"sent" *: *"20'
count "Ada has a mail" 1 Delivery "{\"to\":\"ada-$tag@example.com\"}"
count "Bob has a mail that ends with an invitation" 1 Delivery \
    "{\"to\":\"bob-$tag@example.com\",\"body\":{\"\$contains\":\"... [Upgrade to read more]\"}}"
answer=$(expect 409 POST "/db/Task/$task/complete" "${json[@]}" -d '{"outcome":"rejected"}') || exit 1
say "a later answer is refused: $answer"

step "4. An article from elsewhere, of 600 characters"
text=$(printf 'x%.0s' $(seq 500))$(printf 'y%.0s' $(seq 100))
approve() { post "{\"id\":\"$1\",\"type\":\"Article.approved\",\"data\":{\"id\":\"a-$tag\",\"headline\":\"Extra $tag\",\"text\":\"$text\"}}" -H 'Prefer: wait=60' >/dev/null; }
approve "one-$tag"
count "Ada has all of it" 1 Delivery "{\"to\":\"ada-$tag@example.com\",\"subject\":\"Extra $tag\",\"body\":\"$text\"}"
count "Bob has 500 characters" 1 Delivery \
    "{\"to\":\"bob-$tag@example.com\",\"subject\":\"Extra $tag\",\"body\":\"${text:0:500}... [Upgrade to read more]\"}"

step "5. The same article is approved again: nobody gets it twice"
approve "two-$tag"
count "two mails about it, as before" 2 Delivery "{\"subject\":\"Extra $tag\",\"to\":{\"\$in\":[\"ada-$tag@example.com\",\"bob-$tag@example.com\"]}}"

step "6. Bob unsubscribes with one click"
expect 200 POST "$(link_to "bob-$tag@example.com" unsubscribe)" -d List-Unsubscribe=One-Click >/dev/null
count "he has no subscription" 0 Person "{\"id\":\"bob-$tag\",\"subscription\":\"free\"}"

step "7. Eve subscribes, confirms her address, and asks for the paid edition"
eve=eve-$tag@example.com
asks() { post "{\"type\":\"Person.subscribes\",\"data\":{\"email\":\"$eve\",\"subscription\":\"$1\"}}" >/dev/null; }
asks free
expect 200 POST "$(link_to "$eve" decide)" -d outcome=yes >/dev/null
until_has "she gets the free edition" "/db/Person/$eve" '"subscription" *: *"free"'
asks paid
link=$(link_to "$eve" pages) || exit 1
say "she chooses the paid edition, and saves a card, at $url$link"

all_as_expected
