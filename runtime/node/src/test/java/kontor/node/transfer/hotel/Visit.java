package kontor.node.transfer.hotel;

import kontor.sdk.Noun;

/** A stay that is over. */
@Noun(fact = true)
public record Visit(String id, String guest) {}
