package kontor.node.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kontor.kernel.model.Json;
import kontor.node.change.Operator;
import kontor.node.change.Sources;

/** A yard whose agent rents out machines, and its model: that looks around, books a digger, and answers. */
public final class Yard implements AutoCloseable {
    public static final Sources SOURCES = Sources.of("yard", "Yard")
            .type("yard.Renter", """
                    @Noun public record Renter(String id, @Personal String name) {
                        @Verb(reply = Reply.class) public record Ask(String renter, @Personal String text) {}
                        public record Reply(String text) {}
                    }""")
            .type("yard.Rental", """
                    @Noun public record Rental(String id, String renter, String machine, int days) {
                        @Verb(reply = Rental.class) public record Book(String renter, String machine, int days) {}
                    }""")
            .type("yard.Yard", """
                    public final class Yard implements Business {
                        final Rule assistant = on($.Renter.ask, ask -> ai.agent("You rent out machines. Be brief.")
                                .tools($.Rental.book)
                                .fixing($.Rental.book, "renter", ask.renter())
                                .reading($.Rental, $.Rental.renter.is(ask.renter()))
                                .approving($.Rental.book, "clerks@yard.example", wanted -> wanted.days() > 7)
                                .budget(12, money("0.50"))
                                .conversation(ask.renter())
                                .ask(ask.text(), Renter.Reply.class));
                        final Rule book = on($.Rental.book, wanted ->
                                db.create($.Rental, new Rental(newId(), wanted.renter(), wanted.machine(), wanted.days())));
                    }""");

    private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private volatile Runnable onRequest = () -> {};

    public Yard() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/chat/completions", this::complete);
        server.start();
    }

    /** The configuration of a node that uses this model. */
    public String settings() {
        return """
                kontor.ai.providers.local { kind = openai, url = "http://127.0.0.1:%d" }
                kontor.ai.models.desk { provider = local, name = desk-1, input-price = 2, output-price = 10 }
                kontor.ai.default = desk
                """.formatted(server.getAddress().getPort());
    }

    public List<JsonNode> requests() {
        return requests;
    }

    /** Sets an action for each request, which comes before its answer. */
    public void onRequest(Runnable action) {
        onRequest = action;
    }

    private void complete(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = Json.parse(exchange.getRequestBody().readAllBytes());
            requests.add(request);
            onRequest.run();
            var message = Json.object().put("role", "assistant");
            switch (request.get("messages").findValues("tool_calls").size()) {
                case 0 ->
                    message.putArray("tool_calls")
                            .add(call("a", "list_Rental", "{}"))
                            .add(call("b", "send_Rental_delete", "{\"id\":\"<b>all</b>\"}"));
                case 1 ->
                    message.put("content", "I will book it.")
                            .putArray("tool_calls")
                            .add(call("c", "send_Rental_book", "{\"machine\":\"digger\",\"days\":14}"));
                default -> message.put("content", "{\"text\":\"Booked, for your quarrelsome neighbour.\"}");
            }
            var body = Json.bytes(Json.parse("""
                    {"model":"desk-1","usage":{"prompt_tokens":1000,"completion_tokens":100},
                     "choices":[{"index":0,"message":%s,"finish_reason":"stop"}]}""".formatted(message)));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static JsonNode call(String id, String tool, String arguments) {
        var call = Json.object().put("id", id).put("type", "function");
        call.putObject("function").put("name", tool).put("arguments", arguments);
        return call;
    }

    /** Sends a renter's question, and returns its run once that waits for approval. */
    public static String ask(Operator desk, String renter, String text) {
        var run = desk.send("Renter.ask", "{'renter':'%s','text':'%s'}".formatted(renter, text));
        Operator.await(
                () -> desk.get("/runs/" + run),
                one -> one.findValuesAsText("kind").contains("next"));
        return run;
    }

    /** Approves the call that a run waits for. */
    public static void approve(Operator desk, String run) {
        desk.write("POST", "/db/" + taskOf(desk, run) + "/complete", "{'outcome':'approved'}");
    }

    static String taskOf(Operator desk, String run) {
        return desk.get("/runs/" + run).findValuesAsText("target").stream()
                .filter(target -> target.startsWith("Task/"))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
