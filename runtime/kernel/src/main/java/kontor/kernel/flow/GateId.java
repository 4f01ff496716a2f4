package kontor.kernel.flow;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a gate in the whole cluster.
 *
 * @param scope the rule's first name, or the group that shares the limit
 * @param name {@link #TURN}, or the name of a limit
 * @param key empty for a gate without keys. A key and its {@linkplain #concealed concealed} form name the same gate
 */
public record GateId(String scope, String name, String key) {
    /** The gate at which runs take turns, and messages are debounced and batched. */
    public static final String TURN = "turn";

    private static final String CONCEALED = "personal:";
    private static final Pattern DIGEST = Pattern.compile(CONCEALED + "[0-9a-f]{32}");
    private static final int SPREAD_DIGITS = 8;

    private static final int MAX_KEY_LENGTH = 512;

    /** Returns the form of a key that is stored and shown in place of a personal value. It begins with the key's spread. */
    static String concealed(String key) {
        return isConcealed(key)
                ? key
                : CONCEALED
                        + HexFormat.of().toHexDigits(Ids.spread(key))
                        + Ids.hash("gate", key).substring(SPREAD_DIGITS);
    }

    private static boolean isConcealed(String key) {
        return key.startsWith(CONCEALED) && DIGEST.matcher(key).matches();
    }

    /** Returns a key as it is stored: a text as it is, any other value as JSON. */
    static String text(@Nullable Object key) {
        var text = key instanceof String plain ? plain : json(key);
        if (text.length() > MAX_KEY_LENGTH) {
            text = text.substring(0, MAX_KEY_LENGTH / 4) + "..." + Ids.hash(text);
        }
        // Half a surrogate pair, which substring can leave, would come back from the store as another key.
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static String json(@Nullable Object key) {
        var json = Json.of(key);
        if (json.isNumber()) {
            return json.decimalValue().stripTrailingZeros().toPlainString();
        }
        return json.isNull() ? "" : json.isTextual() ? json.asText() : Json.text(json);
    }

    private int spread() {
        return isConcealed(key)
                ? HexFormat.fromHexDigits(key, CONCEALED.length(), CONCEALED.length() + SPREAD_DIGITS)
                : Ids.spread(key.isEmpty() ? scope : key);
    }

    /** The turn of a rule for a key. */
    public static GateId turn(Model model, String rule, String key) {
        return new GateId(model.firstNameOf(rule), TURN, text(key));
    }

    /** The scope of a rule's turn. */
    @ApiStatus.Internal
    public static String scopeOfTurn(Model model, RuleModel rule) {
        var group = rule.flow().openRuns().turnGroup();
        return group == null ? model.firstNameOf(rule.name()) : "exclusive " + group;
    }

    /** The scope of a rule's limits. */
    public static String scopeOfLimits(Model model, RuleModel rule) {
        var group = rule.flow().group();
        return group == null ? model.firstNameOf(rule.name()) : "shared " + group;
    }

    public boolean isTurn() {
        return name.equals(TURN);
    }

    /** The shard that owns the gate. A key that is a subject keeps the gate next to that subject's runs. */
    public int shard(int shards) {
        return Math.floorMod(spread(), shards);
    }

    // One text can be personal in one message and plain in the next, and earlier releases stored all keys as they are.
    @Override
    public boolean equals(Object other) {
        return other instanceof GateId gate
                && scope.equals(gate.scope)
                && name.equals(gate.name)
                && (key.equals(gate.key)
                        || (spread() == gate.spread() && concealed(key).equals(concealed(gate.key))));
    }

    @Override
    public int hashCode() {
        return 31 * (31 * scope.hashCode() + name.hashCode()) + spread();
    }
}
