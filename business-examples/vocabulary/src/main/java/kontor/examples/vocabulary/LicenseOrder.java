package kontor.examples.vocabulary;

import kontor.sdk.Noun;

/**
 * What a purchase is for, so that its payment buys nothing else.
 *
 * @param id the purchase's id
 * @param content the content's id
 * @param buyer the buyer's id
 */
@Noun
public record LicenseOrder(String id, String content, String buyer) {}
