package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.where.Filter;
import kontor.sdk.Business;
import kontor.sdk.Question;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A task ends with its run, and its run follows the changes to it. */
class TaskChangesTest {
    private static final Tally.Hit ASK = new Tally.Hit("t", "", 0);

    static final class Office implements Business {
        final Rule asks = on($.Tally.wondered, _ -> {
            var began = now();
            var question = Question.approval("quote", "Repair?").to("former@example.com");
            var decision = user.decide(question.remindAfter(days(1)).within(days(3)));
            var day = java.time.Duration.between(began, now()).toDays();
            db.upsert($.Tally, decision.outcome(), $.Tally.kept.to(day));
        });

        final Rule edits = on($.Tally.toggled, edit -> {
            var id = db.list($.Task, where($.Task.kind.is("quote"))).getFirst().id();
            switch (edit.other()) {
                case "assignee" -> db.update($.Task, id, $.Task.assignee.to("new@example.com"));
                case "due" -> db.update($.Task, id, $.Task.due.to(now().plus(days(edit.number()))));
                default -> db.delete($.Task, id);
            }
        });
    }

    private static Rehearsal edited(String what, long days) {
        return Rehearsal.rehearse(Office.class)
                .when($.Tally.wondered, ASK)
                .when($.Tally.toggled, new Tally.Hit("t", what, days))
                .after(days(10))
                .thenNothingFails();
    }

    @Test
    void theNewAssigneeIsAskedAndReminded() {
        edited("assignee", 0)
                .then(world -> assertThat(world.list($.Delivery))
                        .map(mail -> mail.to() + " " + mail.subject())
                        .containsExactlyInAnyOrder(
                                "former@example.com Repair?",
                                "new@example.com Repair?",
                                "new@example.com Reminder: Repair?"));
    }

    @ParameterizedTest
    @CsvSource({"due, 2, 2", "due, 7, 7", "deletion, 0, 0"})
    void theRunContinuesAtTheNewDeadlineOrWhenItsTaskIsDeleted(String what, long days, long day) {
        edited(what, days)
                .then(world ->
                        assertThat(world.entity($.Tally, "expired").kept()).isEqualTo(day));
    }

    @ParameterizedTest
    @EnumSource(names = {"CANCEL", "UNDO"})
    void theTaskOfACancelledRunExpires(Operation operation) {
        withCrashAtEveryStep(Office.class, stage -> {
            stage.send("m", $.Tally.wondered, ASK);

            stage.operate("m", operation);
            stage.after(seconds(10));

            assertThat(join(stage.store.rows("Task", Filter.EVERY, List.of(), 9, null))
                            .items())
                    .map(row -> row.entity().state().get("state").asText())
                    .containsExactly("expired");
        });
    }
}
