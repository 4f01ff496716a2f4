package kontor.node.config;

import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.personal.PersonalSettings;
import kontor.store.spi.StoreProvider;

/** Reads {@code personal}: the folder or database of the keys for personal data, and the master keys that encrypt them. */
final class PersonalSection {
    private static final int MIN_KEY_LENGTH = 32;

    private PersonalSection() {}

    static PersonalSettings read(ConfigSource source) {
        var folder = ConfigSource.pathOrNull(
                source.text("personal.keys"), source.variableOf("personal.keys") + " or kontor.personal.keys");
        var secret = source.secretLines("personal.master-key-file");
        var masterKeys = secret == null ? List.<String>of() : List.of(secret.split("[\\s,]+"));
        if (masterKeys.stream().anyMatch(key -> key.length() < MIN_KEY_LENGTH)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    source.contentVariableOf("personal.master-key-file")
                            + " or personal.master-key-file has a key of fewer than " + MIN_KEY_LENGTH
                            + " characters; make one with: openssl rand -hex 32");
        }
        if (source.duration("personal.grace").isNegative()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "kontor.personal.grace is negative; give a period such as 90 days");
        }
        var database = StoreProvider.all().stream()
                .flatMap(provider -> provider.keyStorage(source).stream())
                .findFirst()
                .orElse(null);
        if (folder != null && database != null) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "key storage for personal data is configured twice, as " + folder + " and " + database.address()
                            + "; name one. ./kontor move --keys takes them from one to the other");
        }
        return new PersonalSettings(folder, masterKeys, database);
    }
}
