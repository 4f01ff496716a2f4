package kontor.subscriptions.ledger;

import kontor.sdk.words.Money;

/** A metered quantity, with the units that a period includes. */
public record Meter(String name, long included, Money unitPrice) {}
