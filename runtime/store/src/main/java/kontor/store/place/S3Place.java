package kontor.store.place;

import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;

/** A place whose items are the objects below a path of a bucket. */
final class S3Place implements Place {
    private final S3Bucket bucket;
    private final S3Claims claims;

    /** Empty, or ends with a slash. */
    private final String path;

    private S3Place(S3Bucket bucket, S3Claims claims, String path) {
        this.bucket = bucket;
        this.claims = claims;
        this.path = path;
    }

    static Place of(String bucketName, String folder, S3Settings settings) {
        var bucket = new S3Bucket(bucketName, settings);
        var path = folder.isEmpty() ? "" : folder + "/";
        return new S3Place(bucket, new S3Claims(bucket, path), path);
    }

    @Override
    public void put(String name, byte[] content) {
        change(() -> bucket.put(key(name), content, false));
    }

    @Override
    public void put(String name, Path content) {
        change(() -> bucket.put(key(name), content));
    }

    @Override
    public boolean putIfAbsent(String name, byte[] content) {
        return ask(() -> claims.putIfAbsent(key(name), content));
    }

    @Override
    public Optional<InputStream> open(String name) {
        return ask(() -> bucket.open(key(name)));
    }

    @Override
    public List<Item> list(String prefix) {
        return ask(() -> bucket.list(path + prefix)).stream()
                .map(object -> new Item(object.name().substring(path.length()), object.size()))
                .filter(item -> Names.isValid(item.name()))
                .sorted(Comparator.comparing(Item::name))
                .toList();
    }

    @Override
    public void delete(String name) {
        change(() -> bucket.delete(key(name)));
    }

    @Override
    public boolean keepsVersions() {
        return ask(() -> bucket.versions().areKept(path));
    }

    @Override
    public void deleteVersions(String prefix, Predicate<String> isErased) {
        change(() -> bucket.versions().delete(path, prefix, isErased));
    }

    @Override
    public Place under(String prefix) {
        return new S3Place(bucket, claims, path + Names.folder(prefix) + "/");
    }

    @Override
    public String address() {
        return ("s3://" + bucket.name() + "/" + path).replaceFirst("/$", "");
    }

    private String key(String name) {
        return path + Names.checked(name);
    }

    private void change(Runnable request) {
        ask(() -> {
            request.run();
            return true;
        });
    }

    private <T> T ask(Supplier<T> request) {
        try {
            return request.get();
        } catch (SdkException | UncheckedIOException e) {
            throw S3Failures.explain(address(), bucket.name(), bucket.settings(), e);
        }
    }
}
