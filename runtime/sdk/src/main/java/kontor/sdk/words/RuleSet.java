package kontor.sdk.words;

import java.util.Map;
import kontor.sdk.Rule;

/**
 * Rules that a library contributes to the business that keeps this object in a field. Each is named after that field, as in
 * {@code Shop.loyalty.expire}, and has the edition of the implementing class.
 */
public interface RuleSet {
    /** Creates the rules, by name. It is called whenever the business is loaded, and an exception refuses the release. */
    Map<String, Rule> rules();
}
