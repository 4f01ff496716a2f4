package kontor.bench.words;

import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * A balance that cannot be overdrawn.
 *
 * @param id the id
 * @param cents the balance
 */
@Noun
public record Wallet(String id, @AtLeast(0) long cents) {
    /**
     * Moves money between two wallets, and answers with the payer's new balance.
     *
     * @param from the wallet that pays
     * @param to the wallet that is paid
     * @param cents the amount
     */
    @Verb(value = "transfer", reply = Long.class)
    public record Transfer(String from, String to, long cents) {}
}
