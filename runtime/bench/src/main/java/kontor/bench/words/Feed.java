package kontor.bench.words;

import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * The events that a tenant forwards to a partner.
 *
 * @param id the tenant
 * @param forwarded how many have taken effect
 * @param misplaced how many of them did so out of order
 */
@Noun
public record Feed(String id, long forwarded, long misplaced) {
    /**
     * Calls the partner, and counts.
     *
     * @param id the tenant
     * @param number its place among the tenant's events, from 1
     * @param url the partner's address
     * @param text the bulk of the event
     */
    @Verb("forward")
    public record Forward(String id, long number, String url, String text) {}
}
