package kontor.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Calls the harness's partner with the HTTP client that Kontor has, and keeps every connection open. */
public final class Partner {
    private static final int REFUSED = 422;
    private static final MediaType JSON = MediaType.get("application/json");
    private static final OkHttpClient HTTP = new OkHttpClient.Builder()
            .proxy(Proxy.NO_PROXY)
            .connectionPool(new ConnectionPool(1024, 5, TimeUnit.MINUTES))
            .build();

    private Partner() {}

    /** Returns false if the partner refuses. It confirms a charge with the reference. */
    public static boolean call(String partner, String action, String order, String reference) {
        var request = new Request.Builder()
                .url(partner + "/" + action + "/" + order)
                .header("Idempotency-Key", order + "-" + action)
                .post(RequestBody.create("{\"reference\":\"" + reference + "\"}", JSON))
                .build();
        try (var response = HTTP.newCall(request).execute()) {
            if (!response.isSuccessful() && response.code() != REFUSED) {
                throw new IOException(request.url() + " was answered " + response.code());
            }
            return response.isSuccessful();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
