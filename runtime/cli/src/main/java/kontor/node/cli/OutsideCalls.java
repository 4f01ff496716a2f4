package kontor.node.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kontor.kernel.guard.Fence;
import kontor.kernel.lint.OutsideCall;
import kontor.kernel.model.Json;
import kontor.node.Businesses;
import kontor.node.release.Candidate;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Keeps the code that {@code check} tries from reaching outside, or else announces its calls before they happen. */
final class OutsideCalls {
    static final String OPTION = "--allow-outside-calls";

    private final Businesses businesses;
    private final Consumer<String> announce;
    /** Null if the calls are allowed. It stands until the process ends, for the sake of the code's own threads. */
    private final @Nullable Fence fence;

    OutsideCalls(Businesses businesses, boolean areAllowed, Consumer<String> announce) {
        this.businesses = businesses;
        this.announce = announce;
        this.fence = areAllowed ? null : Fence.around(businesses.loader());
    }

    /** Constructs the businesses. Refused with KON-1131 if that would have an effect outside. */
    Candidate load() {
        var loading = businesses.callsOfLoading();
        loading.forEach(call -> announce.accept(call.toString()));
        if (fence != null) {
            refuse(loading.stream()
                    .filter(OutsideCall::isEffectOfLoading)
                    .map(OutsideCall::located)
                    .toList());
        }
        var candidate = construct();
        candidate.code().outsideCalls().stream()
                .filter(call -> call.rule() != null)
                .forEach(call -> announce.accept(call.toString()));
        candidate.code().ineffectiveStatements().forEach(announce);
        candidate.code().races().forEach(announce);
        return candidate;
    }

    private Candidate construct() {
        Candidate candidate;
        try {
            candidate = new Candidate(businesses);
        } catch (KontorException | Error e) {
            refuse(stopped());
            throw e;
        }
        // Code that has caught the error is not the code that a node would have.
        refuse(stopped());
        return candidate;
    }

    private static void refuse(List<String> calls) {
        if (!calls.isEmpty()) {
            throw new KontorException(
                    Code.LOADING_REACHES_OUTSIDE,
                    "the release was not tried, because a constructor or static initialiser would call "
                            + calls.stream().distinct().collect(Collectors.joining(", "))
                            + ". Move that into resource(...) or step(...), or let the check execute it with "
                            + OPTION);
        }
    }

    @Nullable
    Fence fence() {
        return fence;
    }

    /** Returns the calls that were stopped so far. */
    List<String> stopped() {
        return fence == null ? List.of() : fence.stopped();
    }

    static ArrayNode json(List<OutsideCall> calls) {
        var all = Json.object().arrayNode();
        for (var call : calls) {
            var reach = call.reach();
            var path = all.addObject()
                    .put("code", call.code().toString())
                    .put("rule", call.rule())
                    .put(
                            "kind",
                            reach == null
                                    ? "word"
                                    : reach.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .put("call", call.call())
                    .put("file", call.file())
                    .put("line", call.line())
                    .put("advice", call.advice())
                    .putArray("path");
            call.path().forEach(path::add);
        }
        return all;
    }
}
