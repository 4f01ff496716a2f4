package kontor.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.Text;
import org.junit.jupiter.api.Test;

/** Histories and runs that are too wide for a table. */
class HistoryViewTest {
    private static List<String> lines(String event, String change) {
        return HistoryView.lines(Json.parse("""
                {"version": 1, "time": "2030-04-01T09:30:00Z", "event": "%s", "change": %s,
                 "cause": {"type": "Customer.signup", "rule": "AcmeAnalytics.Lifecycle.signup", "step": 0}}""".formatted(event, change)), 80);
    }

    @Test
    void aCreationShowsItsCauseAndEachFieldThatHasAValue() {
        assertThat(lines("Account.created", "{\"id\": \"ada@example.com\", \"status\": \"trial\", \"plan\": null}"))
                .containsExactly(
                        "Version 1: Account.created at 2030-04-01 09:30:00 UTC",
                        "  from Customer.signup > AcmeAnalytics.Lifecycle.signup, step 0",
                        "    id      ada@example.com",
                        "    status  trial",
                        "");
    }

    @Test
    void anUpdateShowsTheFieldThatItClears() {
        assertThat(lines("Account.updated", "{\"plan\": null}")).contains("    plan  -");
    }

    @Test
    void aLongValueIsWrappedAndNothingOfItIsLost() {
        var note = "several words ".repeat(12) + "\uD83D\uDE00".repeat(150) + ",end";
        var lines = lines("Account.updated", "{\"note\": \"" + note + "\"}");

        assertThat(lines).allMatch(line -> Text.length(line) <= 80);
        assertThat(String.join("", lines).replace(" ", "")).endsWith("note" + note.replace(" ", ""));
    }

    @Test
    void aRunKeepsItsRuleAndItsErrorInEightyColumns() {
        var run = Json.parse("""
                {"id": "r01k3m9x2c4d5e6f7g8h9j0a1b", "state": "refused", "startedAt": "2030-04-01T09:30:00Z",
                 "type": "Appointment.cancelled", "rule": "Physiotherapy.cancelAppointment",
                 "error": {"code": "KON-2500", "detail": "the appointment has begun already, so it can no longer be cancelled by the patient"}}""");
        var lines = RunsCommand.narrow(run, Instant.parse("2030-04-01T09:33:00Z"), 80);

        assertThat(lines).allMatch(line -> Text.length(line) <= 80);
        assertThat(String.join("", lines))
                .contains("refused", "Physiotherapy.cancelAppointment", "KON-2500", "patient");
    }
}
