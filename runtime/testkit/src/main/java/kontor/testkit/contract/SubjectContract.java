package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.where.WaitQueries;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A search by subject finds what a scan finds. */
@ApiStatus.Internal
public interface SubjectContract extends StoreUnderTest {

    private <T> List<T> pages(Function<@Nullable String, CompletionStage<Page<T>>> list) {
        var all = new ArrayList<T>();
        String cursor = null;
        do {
            var page = got(list.apply(cursor));
            all.addAll(page.items());
            cursor = page.cursor();
        } while (cursor != null);
        return all;
    }

    /** Most are about "busy", and every seventh is a page with rows. The subject "m-5" is also the id of two messages. */
    private void acceptAboutSeveralSubjects() {
        var events = new ArrayList<ShardEvent>();
        for (int i = 0; i < 200; i++) {
            boolean isPage = i % 7 == 0;
            var subject = isPage ? "m-" + i : i % 50 == 5 ? "m-5" : "busy";
            var message = message("m-" + i, i % 3 == 0 ? "Thing.came" : "Thing.went", subject, Json.object(), i);
            var runs = new ArrayList<RunRecord>();
            for (var row : i % 11 == 0 ? List.<String>of() : List.of("busy", "row")) {
                var rule = i % 60 == 1 ? "Rule.rare" : "Rule." + row;
                runs.add(RunRecord.accepted(
                                row + i, 2, rule, message, isPage ? row : null, "f", at(i), RunRelease.UNKNOWN)
                        .with(i % 40 == 2 ? RunState.FAILED : RunState.COMPLETED, at(i), null, null, null));
            }
            events.add(new ShardEvent.Accepted(message, runs));
        }
        events.add(new ShardEvent.Accepted(message("m-5", "busy", 200).from("/other"), List.of()));
        record(2, 1, events.toArray(ShardEvent[]::new));
    }

    @Test
    default void theRunsAboutASubjectIncludeThoseOfItsRow() {
        acceptAboutSeveralSubjects();
        for (var state : Arrays.asList(null, RunState.FAILED)) {
            for (var rule : Arrays.asList(null, "Rule.rare", "Rule.busy")) {
                var all = pages(cursor -> store().runs(state, rule, 500, cursor));
                for (var subject : List.of("busy", "row", "m-5", "nobody")) {
                    assertThat(pages(cursor -> store().runsAbout(subject, state, rule, 75, cursor)))
                            .as("%s %s %s", subject, state, rule)
                            .isEqualTo(all.stream()
                                    .filter(run -> run.isAbout(subject))
                                    .toList());
                }
            }
        }
    }

    @Test
    default void theMessagesAboutASubjectAreListedByTypeAndTime() {
        acceptAboutSeveralSubjects();
        for (var type : Arrays.asList(null, "Thing.came")) {
            for (var since : Arrays.asList(null, at(150))) {
                var all = pages(cursor -> store().messages(type, since, 500, cursor));
                for (var subject : List.of("busy", "m-5", "m-6")) {
                    assertThat(pages(cursor -> store().messagesAbout(subject, type, since, 45, cursor)))
                            .as("%s %s %s", subject, type, since)
                            .isEqualTo(all.stream()
                                    .filter(one -> one.message().subject().equals(subject))
                                    .toList());
                }
            }
        }
    }

    @Test
    default void aWaitFindsItsMessageWhateverSubjectThatWasStoredUnder() {
        var events = new ArrayList<ShardEvent>();
        var waits = new ArrayList<Waiting>();
        for (int i = 0; i < 160; i++) {
            var id = i < 100 ? "busy" : "p" + i;
            var subject = i < 100
                    ? id
                    : List.of(id, "given", "north", "m" + i, "p" + (i + 1)).get(i % 5);
            var data = Json.object().put("id", id).put("depot", "north");
            var message =
                    message(i == 100 ? id : "m" + i, i % 2 == 0 ? Parcels.TYPE : "Packet.created", subject, data, i);
            events.add(new ShardEvent.Accepted(message, List.of()));
            if (i >= 99) {
                waits.add(new Waiting(message.id(), 0, 0, Map.of("id", Json.text(Json.of(id))), at(99), Parcels.TYPE));
            }
        }
        record(2, 1, events.toArray(ShardEvent[]::new));
        var queries = new WaitQueries(Parcels.NEWER, store());
        assertThat(got(queries.arrived(Parcels.TYPE, waits)))
                .hasSameSizeAs(waits)
                .allMatch(match -> match.message().id().equals(match.waiting().run()));
        for (var wait : waits.subList(0, 12)) {
            assertThat(got(queries.arrived(wait)).map(Message::id)).contains(wait.run());
        }
    }
}
