package kontor.store.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.Mac;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.AesGcmKey;
import com.google.crypto.tink.aead.AesGcmParameters;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import com.google.crypto.tink.mac.MacConfig;
import com.google.crypto.tink.mac.PredefinedMacParameters;
import com.google.crypto.tink.subtle.Hkdf;
import com.google.crypto.tink.subtle.Random;
import com.google.crypto.tink.util.SecretBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The root of the persons' keys, which is {@code folder.json} in a folder. A master key encrypts only this record, so changing the master key rewrites nothing else.
 *
 * @param id distinguishes these keys from any others
 * @param wrapping encrypts the keys of persons
 * @param index computes the digests under which unique values are claimed
 */
record RootKeys(String id, KeysetHandle wrapping, KeysetHandle index) {
    static final String FILE = "folder.json";

    private static final int ID_BYTES = 6;
    private static final int KEY_BYTES = 32;
    private static final byte[] CONTEXT = "kontor key folder".getBytes(StandardCharsets.US_ASCII);

    /**
     * The keys of a stored record.
     *
     * @param isOutdated whether the record is not encrypted with the first master key
     */
    record Read(RootKeys keys, boolean isOutdated) {}

    static RootKeys generate() throws GeneralSecurityException {
        register();
        return new RootKeys(
                HexFormat.of().formatHex(Random.randBytes(ID_BYTES)),
                KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM),
                KeysetHandle.generateNew(PredefinedMacParameters.HMAC_SHA256_128BITTAG));
    }

    /** Reads the stored record of the keys at an address. Refused with KON-3608 if none of the master keys opens it. */
    static Read read(byte[] bytes, List<String> masterKeys, String address)
            throws IOException, GeneralSecurityException {
        register();
        var stored = parse(bytes);
        var secret = stored.path("encrypted").asBoolean() ? matchingMasterKey(stored, masterKeys, address) : null;
        return new Read(
                of(stored, secret),
                !masterKeys.isEmpty() && !masterKeys.getFirst().equals(secret));
    }

    /** Refuses (KON-3608) a copy of the file that is encrypted with none of these master keys. */
    static void requireMasterKey(JsonNode stored, List<String> masterKeys, String file)
            throws IOException, GeneralSecurityException {
        register();
        if (stored.path("encrypted").asBoolean()) {
            matchingMasterKey(stored, masterKeys, file);
        }
    }

    private static JsonNode parse(byte[] bytes) throws IOException {
        try {
            return Json.parse(bytes);
        } catch (KontorException e) {
            // The parser's message would quote the keys.
            throw new IOException(FILE + " is not JSON");
        }
    }

    private static void register() throws GeneralSecurityException {
        AeadConfig.register();
        MacConfig.register();
    }

    private static String matchingMasterKey(JsonNode stored, List<String> masterKeys, String file) throws IOException {
        for (var secret : masterKeys) {
            try {
                of(stored, secret);
                return secret;
            } catch (GeneralSecurityException e) {
                // The next master key may be the right one.
            }
        }
        throw new KontorException(
                Code.MASTER_KEY_UNUSABLE,
                file + " is encrypted with a master key, and "
                        + (masterKeys.isEmpty() ? "none is configured" : "it is not the configured one")
                        + "; give it in KONTOR_PERSONAL_MASTER_KEY or personal.master-key-file");
    }

    private static RootKeys of(JsonNode stored, @Nullable String secret) throws IOException, GeneralSecurityException {
        return new RootKeys(
                stored.path("id").asText(),
                keyset(stored.path("wrapping"), secret),
                keyset(stored.path("index"), secret));
    }

    private static KeysetHandle keyset(JsonNode stored, @Nullable String secret)
            throws IOException, GeneralSecurityException {
        if (!stored.isTextual()) {
            throw new IOException(FILE + " lacks one of its keys");
        }
        return secret == null
                ? TinkProtoKeysetFormat.parseKeyset(stored.binaryValue(), InsecureSecretKeyAccess.get())
                : TinkProtoKeysetFormat.parseEncryptedKeyset(stored.binaryValue(), master(secret), CONTEXT);
    }

    /** Returns the stored record, encrypted with the first master key if there is one. */
    byte[] bytes(List<String> masterKeys) throws GeneralSecurityException {
        var secret = masterKeys.isEmpty() ? null : masterKeys.getFirst();
        return Json.bytes(Json.object()
                .put("id", id)
                .put("encrypted", secret != null)
                .put("wrapping", bytes(wrapping, secret))
                .put("index", bytes(index, secret)));
    }

    private static byte[] bytes(KeysetHandle keyset, @Nullable String secret) throws GeneralSecurityException {
        return secret == null
                ? TinkProtoKeysetFormat.serializeKeyset(keyset, InsecureSecretKeyAccess.get())
                : TinkProtoKeysetFormat.serializeEncryptedKeyset(keyset, master(secret), CONTEXT);
    }

    @AccessesPartialKey
    private static Aead master(String secret) throws GeneralSecurityException {
        var bytes = Hkdf.computeHkdf("HMACSHA256", secret.getBytes(StandardCharsets.UTF_8), null, CONTEXT, KEY_BYTES);
        var key = AesGcmKey.builder()
                .setParameters(AesGcmParameters.builder()
                        .setKeySizeBytes(KEY_BYTES)
                        .setIvSizeBytes(12)
                        .setTagSizeBytes(16)
                        .setVariant(AesGcmParameters.Variant.NO_PREFIX)
                        .build())
                .setKeyBytes(SecretBytes.copyFrom(bytes, InsecureSecretKeyAccess.get()))
                .build();
        return aead(KeysetHandle.newBuilder()
                .addEntry(KeysetHandle.importKey(key).withRandomId().makePrimary())
                .build());
    }

    static Aead aead(KeysetHandle keyset) throws GeneralSecurityException {
        return keyset.getPrimitive(RegistryConfiguration.get(), Aead.class);
    }

    Mac indexMac() throws GeneralSecurityException {
        return index.getPrimitive(RegistryConfiguration.get(), Mac.class);
    }
}
