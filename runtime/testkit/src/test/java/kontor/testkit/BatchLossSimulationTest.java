package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.onBatch;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.virtual.Witness;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Drawn batch bodies lose messages at drawn points. Each call tells the partner whom it is for, in a hint that Kontor does not record. A batch
 * may stop and ask, but one that completes must have had each effect once, and given each message its own answers.
 */
@Tag("when-testkit-changes")
class BatchLossSimulationTest {
    private static final int SEEDS = 300;
    private static final String LIST = "list";

    /** A message's number has its amount in the last three digits, and before them the body, with one part for each of these digits. */
    private static final int AMOUNTS = 1_000;

    private static final int DIGIT = 16;

    enum Part {
        END,
        CHECK,
        PAY,
        PAY_WITH_ID,
        PAY_IF_LARGE,
        PAY_AND_CITE,
        PAY_WITH_REFUND,
        SLEEP,
        NEXT_LOOP,
        OPEN,
        ANNOUNCE,
        LABEL_BY_POSITION,
        FUND_UNDER_FIRST_ID,
        COUNT,
        UNDO_OF_A_WRITE;

        boolean isForTheList() {
            return compareTo(NEXT_LOOP) >= 0;
        }
    }

    static final class Drawn implements Business {
        final Rule drawn = onBatch($.Tally.hit, all -> new Body(all).run())
                .batch(9, minutes(1))
                .retry(Retry.never());
    }

    private static final class Body {
        private final List<Hit> all;
        private final List<String> ids;
        private final Map<String, String> seen = new HashMap<>();

        Body(List<Hit> all) {
            this.all = all;
            this.ids = all.stream().map(Hit::tally).toList();
        }

        void run() {
            var parts = parts(all.getFirst().number());
            for (int start = 0; start < parts.size(); ) {
                int end = start;
                while (end < parts.size() && !parts.get(end).isForTheList()) {
                    end++;
                }
                for (var hit : all) {
                    for (int place = start; place < end; place++) {
                        forOne(parts.get(place), place + " " + hit.tally(), hit);
                    }
                }
                if (end < parts.size()) {
                    forList(parts.get(end), end);
                }
                start = end + 1;
            }
            Run.current().call("bank", "close", Map.of("ids", ids, Run.HINT, seen), String.class);
        }

        private void forOne(Part part, String purpose, Hit hit) {
            long amount = hit.number() % AMOUNTS;
            var payment = List.of("pay", hit.other(), amount, "fee", 200);
            switch (part) {
                case CHECK -> call(purpose, List.of("check", hit.tally()));
                case PAY -> call(purpose, payment);
                case PAY_WITH_ID -> call(purpose, List.of(payment, hit.tally()));
                case PAY_IF_LARGE -> {
                    if (amount > 100) {
                        call(purpose, List.of("stamp"));
                    }
                }
                case PAY_AND_CITE -> call("cite " + purpose, List.of("cite", hit.tally(), call(purpose, payment)));
                case PAY_WITH_REFUND -> {
                    var reference = call(purpose, payment);
                    undo(() -> Run.current().call("bank", "refund", reference, String.class));
                }
                default -> sleep(minutes(10));
            }
        }

        private void forList(Part part, int place) {
            var purpose = place + " " + LIST;
            long total = all.stream().mapToLong(hit -> hit.number() % AMOUNTS).sum();
            switch (part) {
                case OPEN -> call(purpose, List.of("open"));
                case ANNOUNCE -> call(purpose, List.of("announce", ids, total));
                case FUND_UNDER_FIRST_ID -> call(purpose, List.of("fund", ids.getFirst(), total));
                case COUNT -> call(purpose, List.of("count", ids.size() * 100));
                case UNDO_OF_A_WRITE -> undo(() -> db.upsert($.Tally, "undone", $.Tally.hits.plus(1)));
                case LABEL_BY_POSITION -> {
                    var request = Map.of("ids", ids, Run.HINT, place);
                    var labels = Run.current().call("bank", "labels", request, String[].class);
                    for (int i = 0; i < ids.size(); i++) {
                        seen.put(place + " " + ids.get(i), labels[i]);
                    }
                }
                default -> {}
            }
        }

        private String call(String purpose, List<?> values) {
            var reference =
                    Run.current().call("bank", "post", Map.of("values", values, Run.HINT, purpose), String.class);
            seen.put(purpose, reference);
            return reference;
        }
    }

    private static List<Part> parts(long number) {
        var parts = new ArrayList<Part>();
        for (long rest = number / AMOUNTS; rest > 0; rest /= DIGIT) {
            parts.add(Part.values()[(int) (rest % DIGIT)]);
        }
        return parts;
    }

    @Test
    @Simulator
    void aBatchThatLosesMessagesEitherAsksOrHasEachEffectOnce() {
        var played = new AtomicInteger();
        var completed = new AtomicInteger();
        Seeds.first(SEEDS, 1178, 1999, 4377, 7757, 23436, 37428, 48031)
                .forEach(seed -> FlowStage.withoutCrash(Drawn.class, stage -> {
                    played.incrementAndGet();
                    completed.addAndGet(new Story(stage, new SplittableRandom(seed)).play() ? 1 : 0);
                }));

        System.err.println(completed + " of " + played + " batches completed without a question");
        if (Seeds.areFixed()) {
            assertThat(completed.get()).isGreaterThan(played.get() / 3);
        }
    }

    private static final class Story {
        private final FlowStage stage;
        private final SplittableRandom random;
        private final List<String> present = new ArrayList<>();
        private final List<String> log = new ArrayList<>();

        /** The purpose of each reference that was given out and not refunded. */
        private final Map<String, String> standing = new HashMap<>();

        private final Map<String, JsonNode> answers = new HashMap<>();
        private final Set<String> labels = new HashSet<>();
        private JsonNode seen = Json.object();
        private int references;
        private int callsUntilRefusal;

        Story(FlowStage stage, SplittableRandom random) {
            this.stage = stage;
            this.random = random;
            stage.bank = call -> answers.computeIfAbsent(call.key(), _ -> answer(call));
        }

        private JsonNode answer(Witness.Call call) {
            var request = call.request();
            if (call.operation().equals("refund")) {
                log.add("refund " + request);
                assertThat(standing.remove(request.asText())).as("%s", log).isNotNull();
                return Json.of("ok");
            }
            if (callsUntilRefusal-- == 0) {
                log.add("refused " + request);
                throw new KontorException("KON-4120", "422");
            }
            log.add(call.operation() + " " + request);
            var hint = request.get(Run.HINT);
            return switch (call.operation()) {
                case "post" -> Json.of(reference(hint.asText()));
                case "labels" ->
                    Json.of(request.get("ids")
                            .valueStream()
                            .map(id -> label(hint + " " + id.asText()))
                            .toList());
                default -> {
                    seen = hint;
                    yield Json.of("ok");
                }
            };
        }

        private String label(String purpose) {
            var label = reference(purpose);
            labels.add(label);
            return label;
        }

        private String reference(String purpose) {
            var reference = "ref" + ++references;
            standing.put(reference, purpose);
            return reference;
        }

        /** Returns whether the batch has completed. */
        boolean play() {
            send();
            for (int round = random.nextInt(1, 3); round > 0 && isOpen(); round--) {
                if (present.size() > 1) {
                    var lost = present.remove(random.nextInt(present.size()));
                    log.add("cancel " + lost);
                    callsUntilRefusal = round > 1 ? random.nextInt(4) : -1;
                    stage.operate(lost, Operation.CANCEL);
                }
                if (state() == RunState.FAILED && isOpen()) {
                    stage.operate(present.getLast(), Operation.RETRY);
                }
                stage.after(minutes(random.nextInt(25)));
            }
            callsUntilRefusal = -1;
            if (state() == RunState.FAILED && isOpen()) {
                stage.operate(present.getLast(), Operation.RETRY);
            }
            stage.after(minutes(600));
            if (state() != RunState.COMPLETED) {
                assertThat(hasAsked())
                        .as("%s: %s", stage.run(present.getFirst()), log)
                        .isTrue();
                return false;
            }
            assertEachEffectOnce();
            return true;
        }

        private void send() {
            long body = 0;
            for (int parts = random.nextInt(1, 5); parts > 0; parts--) {
                int most = random.nextInt(3) == 0 ? Part.values().length : Part.NEXT_LOOP.ordinal();
                body = body * DIGIT + random.nextInt(1, most);
            }
            log.add(parts(body * AMOUNTS).toString());
            int size = random.nextInt(2, 6);
            IntStream.range(0, size).forEach(i -> present.add("job-" + (char) ('a' + i)));
            callsUntilRefusal = random.nextInt(size * parts(body * AMOUNTS).size() + 1);
            for (var id : present) {
                var account = random.nextInt(3) == 0 ? "bob" : "ann";
                stage.send(id, $.Tally.hit, new Hit(id, account, body * AMOUNTS + 100L * random.nextInt(1, 4)));
            }
            stage.after(minutes(1 + random.nextInt(25)));
        }

        private RunState state() {
            return stage.run(present.getFirst()).state();
        }

        private boolean isOpen() {
            return state() != RunState.COMPLETED && !hasAsked();
        }

        private boolean hasAsked() {
            var error = stage.run(present.getFirst()).error();
            return error != null && Set.of("KON-5302", "KON-5112").contains(error.code());
        }

        private void assertEachEffectOnce() {
            var used = seen.valueStream().map(JsonNode::asText).toList();
            assertThat(used).as("%s", log).doesNotHaveDuplicates().allMatch(standing::containsKey);
            for (var one : seen.properties()) {
                var purpose = one.getKey();
                var reference = one.getValue().asText();
                assertThat(standing.values()).as("%s", log).containsOnlyOnce(purpose);
                // The answers to identical requests are as good as each other, until one is cited.
                var owner = standing.get(reference);
                assertThat(purpose.equals(owner)
                                || !(labels.contains(reference) || standing.containsValue("cite " + owner)))
                        .as("%s has the answer of %s: %s", purpose, owner, log)
                        .isTrue();
            }
        }
    }
}
