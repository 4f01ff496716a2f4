package kontor.node.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.files.Visitor;
import kontor.node.webhook.Partner;

/** A running node of a small business with members, whose names and passports are personal, and a rule that calls a partner. */
record Desk(Stage stage) implements AutoCloseable {
    static final Sources SOURCES =
            Sources.of("desk", "Desk").type("desk.Member", """
                @Noun
                public record Member(String id, @Personal String name, @Personal StoredFile passport) {
                    @Verb({"reminded", "noted"}) public record Call(String id, String url) {}
                }
                """).type("desk.Desk", """
                public final class Desk implements Business {
                    final Rule remind = on($.Member.reminded, call -> {
                        sleep(days(1));
                        api.fetch(kontor.sdk.api.FetchRequest.post(call.url(), Map.of("text", call.id())));
                    });

                    final Rule note = on($.Member.noted, call -> step("crm", key -> {}));
                }
                """);

    Operator operator() {
        return stage.operator();
    }

    boolean isPaused() {
        return stage.node().isPaused();
    }

    Desk resumed() {
        operator().write("POST", "/resume", "");
        return this;
    }

    void enter(String id, String name) {
        var passport = visitor().upload("passport of " + name);
        operator().write("POST", "/db/Member/" + id, "{'name':'%s','passport':'%s'}".formatted(name, passport));
    }

    /** Returns the status, and the code of a refusal. */
    String erase(String id) {
        var answer = visitor().json("POST", "/db/Member/" + id + "/forget", "");
        return answer.status() < 300 ? Integer.toString(answer.status()) : answer.refusal();
    }

    /** Returns the id of a run that sleeps, and then calls the partner. */
    String remind(String id, Partner partner) {
        var run = operator().send("Member.reminded", "{'id':'%s','url':'%s'}".formatted(id, partner.url()));
        operator().awaitState(run, "sleeping");
        return run;
    }

    void assertHas(String id, String name) {
        var member = visitor().get("/db/Member/" + id);
        assertThat(member.at("/state/name")).as(member::toString).isEqualTo(name);
        var passport = visitor().get("/files/" + member.at("/state/passport"));
        assertThat(new String(passport.bytes(), UTF_8)).isEqualTo("passport of " + name);
    }

    void assertHasErased(String id, String name) {
        var member = visitor().get("/db/Member/" + id);
        assertThat(member.status()).as(member::toString).isIn(200, 404);
        assertThat(member.toString()).doesNotContain(name);
    }

    /** Returns the value of a metric without labels. */
    double metric(String name) {
        return new String(visitor().get("/metrics").bytes(), UTF_8)
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow();
    }

    Visitor visitor() {
        return new Visitor(operator().url(), "");
    }

    @Override
    public void close() {
        stage.close();
    }
}
