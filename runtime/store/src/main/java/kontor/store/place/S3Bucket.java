package kontor.store.place;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import kontor.store.place.Place.Item;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** The requests to one bucket, by the full keys of its objects. They block, and fail with the library's exceptions. */
final class S3Bucket {
    private static final int PART = 8 * 1024 * 1024;
    private static final int MAX_PARTS = 10_000;
    private static final int BYTES_PER_TIMEOUT = 2 * 1024 * 1024;

    private final String name;
    private final S3Settings settings;
    private final S3Versions versions;
    private @Nullable S3Client client;

    S3Bucket(String name, S3Settings settings) {
        this.name = name;
        this.settings = settings;
        this.versions = new S3Versions(name, this::client);
    }

    S3Versions versions() {
        return versions;
    }

    String name() {
        return name;
    }

    S3Settings settings() {
        return settings;
    }

    // Loading the library takes long, and most commands only read the settings.
    private synchronized S3Client client() {
        if (client == null) {
            client = S3Clients.of(settings);
        }
        return client;
    }

    void put(String key, byte[] content, boolean ifAbsent) {
        var stored = client().putObject(
                        request -> request.bucket(name)
                                .key(key)
                                .contentMD5(md5(content))
                                .ifNoneMatch(ifAbsent ? "*" : null)
                                .overrideConfiguration(limitFor(content)),
                        RequestBody.fromBytes(content));
        // A web server at a wrong endpoint may answer 200 to anything.
        if (stored.eTag() == null) {
            throw notS3();
        }
        versions.noteId(stored.versionId());
    }

    /** Uploads a file, with one part of it in memory at a time. */
    void put(String key, Path file) {
        try (var in = Files.newInputStream(file)) {
            long size = Files.size(file);
            if (size <= PART) {
                put(key, in.readAllBytes(), false);
            } else {
                putInParts(key, in, (int) Math.max(PART, Math.ceilDiv(size, MAX_PARTS)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void putInParts(String key, InputStream in, int partSize) throws IOException {
        var upload = client().createMultipartUpload(
                        request -> request.bucket(name).key(key))
                .uploadId();
        try {
            var parts = new ArrayList<CompletedPart>();
            for (var part = in.readNBytes(partSize); part.length > 0; part = in.readNBytes(partSize)) {
                parts.add(putPart(key, upload, parts.size() + 1, part));
            }
            client().completeMultipartUpload(request ->
                    request.bucket(name).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
        } catch (IOException | SdkException failure) {
            try {
                client().abortMultipartUpload(
                                request -> request.bucket(name).key(key).uploadId(upload));
            } catch (SdkException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    private CompletedPart putPart(String key, String upload, int number, byte[] content) {
        var stored = client().uploadPart(
                        request -> request.bucket(name)
                                .key(key)
                                .uploadId(upload)
                                .partNumber(number)
                                .contentMD5(md5(content))
                                .overrideConfiguration(limitFor(content)),
                        RequestBody.fromBytes(content));
        return CompletedPart.builder().partNumber(number).eTag(stored.eTag()).build();
    }

    // A socket's timeout does not end a write to a server that has stopped reading.
    private AwsRequestOverrideConfiguration limitFor(byte[] content) {
        Duration limit = settings.timeout().multipliedBy(2L + content.length / BYTES_PER_TIMEOUT);
        return AwsRequestOverrideConfiguration.builder()
                .apiCallAttemptTimeout(limit)
                .build();
    }

    private static String md5(byte[] content) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }

    Optional<InputStream> open(String key) {
        try {
            return Optional.of(
                    client().getObject(request -> request.bucket(name).key(key)));
        } catch (NoSuchKeyException e) {
            return Optional.empty();
        }
    }

    List<Item> list(String prefix) {
        var items = new ArrayList<Item>();
        for (var page :
                client().listObjectsV2Paginator(request -> request.bucket(name).prefix(prefix))) {
            if (page.name() == null) {
                throw notS3();
            }
            page.contents().forEach(object -> items.add(new Item(object.key(), object.size())));
        }
        return items;
    }

    void delete(String key) {
        try {
            versions.noteDeletion(
                    client().deleteObject(request -> request.bucket(name).key(key)));
        } catch (NoSuchKeyException e) {
            // Amazon's server does not mind, but others do.
        }
    }

    private static SdkClientException notS3() {
        return SdkClientException.create("the answer is not that of an S3 server");
    }
}
