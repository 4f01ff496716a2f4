package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** Every write works on a fact as on any entity, on whichever shard it is. */
class FactsTest {
    private static final List<String> IDS = List.of("a", "b", "c");

    static final class Books implements Business {
        final Rule corrects = on($.Tally.hit, _ -> {
            for (var id : IDS) {
                db.create($.Mark, new Mark(id, "posting", "1"));
                db.update($.Mark, id, $.Mark.about.to("2"));
                db.tryUpdate($.Mark, id, where($.Mark.about.is("2")), $.Mark.about.to("3"));
                db.upsert($.Mark, id, $.Mark.about.to("4"));
                db.upsert($.Mark, new Mark(id, "posting", "5"));
                db.delete($.Mark, id);
                db.create($.Mark, new Mark(id, "posting", "6"));
            }
            each($.Mark, mark -> db.delete($.Mark, mark.id()));
        });
    }

    @Test
    void aFactIsChangedDeletedAndCreatedAgainExactlyOnce() {
        rehearse(Books.class)
                .when($.Tally.hit, new Tally.Hit("t", "", 0))
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .then(world -> {
                    assertThat(world.list($.Mark)).isEmpty();
                    assertThat(IDS)
                            .allSatisfy(
                                    id -> assertThat(world.history($.Mark, id)).hasSize(8));
                });
    }
}
