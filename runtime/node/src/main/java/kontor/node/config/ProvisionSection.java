package kontor.node.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import kontor.kernel.provision.Settings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Reads {@code settings} and {@code secrets}. */
final class ProvisionSection {
    /** A number whose text can be restored from its value, as that of the postcode 01067 cannot. */
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?");

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*");

    private ProvisionSection() {}

    static ProvisionSettings read(ConfigSource source) {
        var secrets = new TreeMap<String, Supplier<String>>();
        source.entries("secrets").forEach(entry -> secrets.put(entry.name(), reader(entry)));
        return new ProvisionSettings(
                new Settings(group(source.section("settings").root())), secrets, SqlSection.read(source));
    }

    private static Supplier<String> reader(ConfigSource entry) {
        var name = entry.name();
        var variable = entry.text("variable").strip();
        if (variable.isEmpty() && entry.text("file").isBlank()) {
            throw refused(name, "has no source; give it a file or a variable");
        }
        // Not quoted: it may be the secret itself, as after variable = ${TOKEN}.
        if (!variable.isEmpty() && !VARIABLE.matcher(variable).matches()) {
            throw refused(name, "has a variable that is not a name; write one such as variable = CRM_TOKEN, without $");
        }
        return () -> {
            String value;
            try {
                value = entry.secretLines("file");
            } catch (KontorException e) {
                throw refused(name, "cannot be read: " + e.getMessage());
            }
            if (value == null) {
                throw refused(name, "has no value: the variable " + variable + " is not set");
            }
            return value;
        };
    }

    private static KontorException refused(String name, String problem) {
        return new KontorException(Code.INVALID_CONFIGURATION, "kontor.secrets." + name + " " + problem);
    }

    private static ObjectNode group(ConfigObject group) {
        var object = Json.object();
        new TreeMap<>(group).forEach((name, value) -> object.set(name, json(value)));
        return object;
    }

    private static JsonNode json(ConfigValue value) {
        return switch (value.valueType()) {
            case OBJECT -> group((ConfigObject) value);
            case LIST ->
                Json.list()
                        .addAll(((ConfigList) value)
                                .stream().map(ProvisionSection::json).toList());
            case NUMBER -> number(value.atKey("number").getString("number"));
            case BOOLEAN, STRING, NULL -> Json.of(value.unwrapped());
        };
    }

    // From the text as it was written: the parser's own value is a double.
    private static JsonNode number(String written) {
        if (!PLAIN_NUMBER.matcher(written).matches()) {
            return Json.of(written);
        }
        return Json.of(written.contains(".") ? new BigDecimal(written) : new BigInteger(written));
    }
}
