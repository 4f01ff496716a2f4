package kontor.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.client.CallFailedException.Problem;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Causes;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The attempts of one call. Every request is a read or has an idempotency key, so repeating it is always safe. */
final class Attempts {
    private static final Set<Integer> PASSING = Set.of(408, 425, 429, 502, 503, 504);
    private static final Backoff BACKOFF = Backoff.ofMillis(100, 5_000);

    /** A node holds a request for this long while its runs go on. Proxies end idle connections after a minute. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

    /** A node that says nothing for this long, beyond the wait, is taken for lost. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    /**
     * The nodes of a client, and how to call them.
     *
     * @param addresses each without a final slash
     * @param current counts the changes of node, so that later calls begin with one that answers
     */
    record Nodes(
            HttpClient http,
            List<String> addresses,
            AtomicInteger current,
            @Nullable Supplier<String> key,
            Duration patience) {}

    /**
     * A request.
     *
     * @param name its name in messages
     * @param body null for a GET
     * @param key the idempotency key, in ASCII; null for a read
     * @param waits whether the message's runs must be done
     */
    record Request(
            String name,
            String path,
            @Nullable String body,
            @Nullable String key,
            boolean waits) {}

    private final Nodes nodes;
    private final Request request;
    private final long deadline;
    private @Nullable Credential credential;
    private int failures;
    private int status;
    private String last = "no attempt was made";
    private @Nullable Throwable cause;

    Attempts(Nodes nodes, Request request) {
        this.nodes = nodes;
        this.request = request;
        this.deadline = System.nanoTime() + nodes.patience.toNanos();
    }

    /** Like {@link #answer()}, after a first attempt at the message's owner. If that node fails, most of the time is left for the others. */
    JsonNode answer(String owner, Runnable ifDown) {
        try {
            var response = exchange(owner, left().dividedBy(3));
            if (response == null || isOfFailedNode(response)) {
                ifDown.run();
                nodes.current.updateAndGet(turn -> addressAt(turn).equals(owner) ? turn + 1 : turn);
                failures++;
            } else if (decide(response) instanceof JsonNode decided) {
                return decided;
            } else {
                pause(retryAfter(response.headers()));
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        return answer();
    }

    /** Returns the body of the first answer that decides the call. */
    JsonNode answer() {
        try {
            while (true) {
                int turn = nodes.current.get();
                var response = exchange(addressAt(turn), left());
                var decided = response == null ? null : decide(response);
                if (decided != null) {
                    return decided;
                }
                if (response == null || status >= 500) {
                    nodes.current.compareAndSet(turn, turn + 1);
                }
                pause(response == null ? Duration.ZERO : retryAfter(response.headers()));
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private CallFailedException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        cause = e;
        return unanswered("was interrupted");
    }

    private String addressAt(int turn) {
        return nodes.addresses.get(Math.floorMod(turn, nodes.addresses.size()));
    }

    // A proxy may answer anything for a node that is gone.
    private static boolean isOfFailedNode(HttpResponse<byte[]> response) {
        return response.statusCode() > 500
                || (response.statusCode() >= 300
                        && !WireJson.parse(response.body()).has("code"));
    }

    private Duration left() {
        return Duration.ofNanos(deadline - System.nanoTime());
    }

    /** Returns null if the connection fails or stays silent. */
    private @Nullable HttpResponse<byte[]> exchange(String address, Duration left) throws InterruptedException {
        long wait = request.waits ? Math.clamp(left.toSeconds() - 1, 1, LONGEST_WAIT.toSeconds()) : 0;
        var pending = nodes.http.sendAsync(http(address, wait), BodyHandlers.ofByteArray());
        try {
            // A request's own timeout would end with the headers.
            return pending.get(
                    Math.min(left.toNanos(), SILENCE.plusSeconds(wait).toNanos()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            // An attempt that the deadline cuts short says less than the one before it.
            if (failures == 0 || left().isPositive()) {
                lost(address, new HttpTimeoutException("it stayed silent"));
            }
        } catch (ExecutionException e) {
            lost(address, e.getCause() == null ? e : e.getCause());
        } finally {
            pending.cancel(true);
        }
        return null;
    }

    private void lost(String address, Throwable failure) {
        cause = failure;
        status = 0;
        last = address + ": " + failure;
        if (!(failure instanceof IOException) || Causes.find(failure, CertificateException.class) != null) {
            throw unanswered("failed");
        }
    }

    private HttpRequest http(String address, long wait) {
        var http = HttpRequest.newBuilder(URI.create(address + request.path));
        if (nodes.key != null) {
            var next = new Credential(nodes.key.get());
            // Under another caller's name, a message that has arrived would take effect again.
            if (credential == null || request.key == null || next.renews(credential)) {
                credential = next;
            }
            http.header("Authorization", "Bearer " + credential.text());
        }
        if (request.body != null) {
            http.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(request.body));
        }
        if (request.key != null) {
            http.header("Idempotency-Key", request.key).header("Prefer", "wait=" + wait);
        }
        return http.build();
    }

    /** Returns the body of a success, throws a refusal, and returns null if the request is to be repeated. */
    private @Nullable JsonNode decide(HttpResponse<byte[]> response) {
        status = response.statusCode();
        cause = null;
        var body = WireJson.parse(response.body());
        var code = body.path("code").asText();
        if (status == 202 && request.waits) {
            last = "the node has accepted it, and its runs are not done: " + body.findValuesAsText("rule");
            return null;
        }
        if (status / 100 == 2 && body.isObject()) {
            return body;
        }
        if (PASSING.contains(status) || (status == 500 && (code.isEmpty() || Code.INTERNAL_ERROR.is(code)))) {
            last = "HTTP " + (status + " " + code + " " + body.path("detail").asText()).strip();
            return null;
        }
        throw code.isEmpty() ? foreign(response.uri()) : refusal(code, body);
    }

    private CallFailedException refusal(String code, JsonNode body) {
        var problems = Stream.<Problem>builder();
        body.path("errors")
                .forEach(one -> problems.add(new Problem(
                        one.path("pointer").asText(), one.path("detail").asText())));
        // Only a run's refusal is stored under the key. Any other, such as a newer release's, says nothing about an
        // earlier attempt.
        var undecided = failures > 0 && request.key != null && !Code.Area.STEPS.has(code);
        return new CallFailedException(
                code, body.path("detail").asText(), status, problems.build().toList(), undecided, null);
    }

    private CallFailedException foreign(URI uri) {
        return new CallFailedException(
                Code.UNREADABLE_ANSWER.id(),
                request.name + " was answered with HTTP " + status + ", but not by a node; check the address "
                        + uri.getScheme() + "://" + uri.getAuthority() + " and any proxy before it",
                status,
                List.of(),
                request.key != null,
                null);
    }

    private static Duration retryAfter(HttpHeaders headers) {
        var given = headers.firstValue("Retry-After").orElse("").strip();
        try {
            return given.matches("\\d{1,9}")
                    ? Duration.ofSeconds(Long.parseLong(given))
                    : Duration.between(Instant.now(), ZonedDateTime.parse(given, DateTimeFormatter.RFC_1123_DATE_TIME));
        } catch (DateTimeParseException e) {
            return Duration.ZERO;
        }
    }

    // Chance spreads the clients that lost the same node at the same moment.
    private void pause(Duration asked) throws InterruptedException {
        long most = BACKOFF.pause(++failures).toMillis();
        var own = Duration.ofMillis(
                status == 202
                        ? BACKOFF.first().toMillis()
                        : ThreadLocalRandom.current().nextLong(most / 2, most));
        var pause = asked.compareTo(own) > 0 ? asked : own;
        if (pause.compareTo(left()) >= 0) {
            throw unanswered("has no outcome within " + nodes.patience.toMillis() + " ms");
        }
        Thread.sleep(pause);
    }

    private CallFailedException unanswered(String what) {
        var remedy = request.key == null ? "" : "; it may have taken effect, so send it again with the same key";
        return new CallFailedException(
                Code.NO_ANSWER.id(),
                request.name + " " + what + " (" + last + ")" + remedy,
                status,
                List.of(),
                request.key != null,
                cause);
    }
}
