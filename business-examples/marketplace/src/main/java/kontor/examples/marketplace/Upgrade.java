package kontor.examples.marketplace;

import static kontor.sdk.Do.*;

import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.sdk.Rule;
import kontor.sdk.words.RuleSet;

/** Gives back money that arrives too late on a link of a release up to 0.4.0. */
final class Upgrade implements RuleSet {
    @Override
    public Map<String, Rule> rules() {
        return Map.of(
                "unexpected",
                on($.Payment.unexpected, paid -> {
                            if (db.find($.CheckoutLink, paid.link())
                                    .filter(link -> link.page().refundLateMoney() != null)
                                    .isEmpty()) {
                                send($.Refund.process, paid.refund());
                            }
                        })
                        .when(paid -> paid.link().startsWith(Sale.PAYMENTS)));
    }
}
