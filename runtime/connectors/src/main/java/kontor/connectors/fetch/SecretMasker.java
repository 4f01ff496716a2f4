package kontor.connectors.fetch;

import java.util.Collection;
import java.util.List;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;

/** Masks credentials in messages about a request. */
final class SecretMasker {
    private static final int MIN_LENGTH = 4;
    private final List<String> values;

    SecretMasker(Collection<FetchSettings.Credential> credentials) {
        values = credentials.stream()
                .flatMap(one -> parts(one.value()))
                .filter(value -> value.length() >= MIN_LENGTH)
                .toList();
    }

    // A server may echo only the second word of "Bearer abc".
    private static java.util.stream.Stream<String> parts(String value) {
        var space = value.lastIndexOf(' ');
        return space < 0
                ? java.util.stream.Stream.of(value)
                : java.util.stream.Stream.of(value, value.substring(space + 1));
    }

    String mask(@Nullable String text) {
        var shown = String.valueOf(text);
        for (var value : values) {
            shown = shown.replace(value, "***");
        }
        return shown;
    }

    /** Returns a URL without its query, which often contains keys. */
    static String withoutQuery(HttpUrl url) {
        return url.newBuilder().query(null).fragment(null).build().toString();
    }
}
