package kontor.examples.vocabulary;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * A referral. There is one for each referred user, and it names the first referrer.
 *
 * @param id the referred user's id
 * @param referrer the referrer's id
 */
@Noun
public record Invitation(String id, @Indexed String referrer) {}
