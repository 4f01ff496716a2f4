package kontor.node;

import static kontor.node.cli.CommandLines.command;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.access.Caller;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node can show everything that it has accepted, however deep it is and however long its names, numbers and texts are. */
@Tag("slow")
class ExtremeJsonTest {
    private static final String DEEP = "[".repeat(61);
    private static final String NUMBER = "9".repeat(1_000);

    /** Stores what no parser would have let in. */
    static final class Maker implements Business {
        final Rule make = on($.Task.completed, task -> {
            Object value = Map.of("n".repeat(60_000), BigInteger.TEN.pow(3_000));
            for (int level = Integer.parseInt(task.outcome()); level > 0; level--) {
                value = List.of(value);
            }
            db.create($.Event, new Event(task.id(), "made", null, now(), Map.of("value", value)));
        });
    }

    private static Caller.Answer send(Caller caller, String type, String id, String data) {
        return caller.post(
                "/events", "{'type':'%s','id':'%s','data':%s}".formatted(type, id, data), "Prefer", "wait=50");
    }

    @Test
    void everyWayOfLookingShowsItAfterARestart(@TempDir Path folder) {
        String run;
        try (var node = TestNode.start(folder, Map.of(), Maker.class)) {
            var caller = new Caller(node.url(), "");
            var data = "{'event':'e','data':{'deep':%s,'%s':%s,'text':'%s','wide':1e400}}"
                    .formatted(DEEP + "]".repeat(61), "n".repeat(50_000), NUMBER, "t".repeat(150_000));
            try (var stream = caller.lines("/events/stream")) {
                assertThat(send(caller, "Analytics.track", "given", data).status())
                        .isEqualTo(200);
                assertThat(stream.filter(line -> line.startsWith("data:"))
                                .findFirst()
                                .orElseThrow())
                        .contains(DEEP);
            }
            assertThat(send(caller, "Invoice.create", "sum", "{'account':'a','amount':%s}".formatted("9".repeat(398)))
                            .status())
                    .isEqualTo(200);
            assertThat(caller.post(
                                    "/db/Invoice",
                                    "{'id':'i','account':'a','amount':%s,'items':[],'status':'open'}".formatted(NUMBER))
                            .status())
                    .isEqualTo(201);
            send(caller, "Task.completed", "made", "{'id':'made','outcome':'120'}");
            run = caller.get("/events/made").at("/runs/0/id");
            send(caller, "Task.completed", "abyss", "{'id':'abyss','outcome':'200'}");
            assertThat(caller.get("/runs/" + caller.get("/events/abyss").at("/runs/0/id"))
                            .text())
                    .contains("KON-5105", "more than 128 levels");
        }
        try (var node = TestNode.start(folder, Map.of(), Maker.class)) {
            var caller = new Caller(node.url(), "");
            assertCommandsShow(caller, run);
            assertThat(caller.get("/runs/" + run).text()).contains(DEEP);
            for (var tool : List.of("'list_Event','arguments':{}", "'run','arguments':{'id':'" + run + "'}")) {
                assertThat(caller.mcp("tools/call", "{'name':" + tool + "}")
                                .path("result")
                                .toString())
                        .contains(DEEP);
            }
        }
    }

    private static void assertCommandsShow(Caller caller, String run) {
        Map.of(
                        "events",
                        DEEP,
                        "list Event",
                        DEEP,
                        "list Invoice",
                        NUMBER,
                        "get Event made",
                        DEEP,
                        "history Event made",
                        DEEP,
                        "runs " + run,
                        DEEP)
                .forEach((command, shown) -> {
                    var plain = command(caller, command.split(" "));
                    assertThat(plain.status())
                            .as("%s: %.300s", command, plain.text())
                            .isZero();
                    assertThat(command(caller, (command + " --json").split(" "))
                                    .text()
                                    .replaceAll("\\s", ""))
                            .contains(shown);
                });
        Map.of(
                        "export --events", DEEP,
                        "export Event", NUMBER,
                        "export Event --csv", NUMBER,
                        "export Invoice --csv", NUMBER,
                        "export --runs", "",
                        "replay Event made", "",
                        "verify", "")
                .forEach((command, shown) -> {
                    var answer = command(caller, command.split(" "));
                    assertThat(answer.status())
                            .as("%s: %.300s", command, answer.text())
                            .isZero();
                    assertThat(answer.text()).contains(shown);
                });
    }
}
