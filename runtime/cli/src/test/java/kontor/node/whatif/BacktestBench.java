package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.change.Sources;
import kontor.node.cli.MeasuredCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the time and the heap of backtests over {@code -Dkontor.backtest.messages} messages from outside. Each adds a price to one of 10,000
 * accounts.
 */
@EnabledIfSystemProperty(named = "kontor.backtest.messages", matches = "\\d+")
final class BacktestBench {
    private static final int BATCH = 500;
    private static final int ACCOUNTS = 10_000;
    private static final Sources METER = Sources.of("meter", "Metering")
            .type(
                    "meter.Meter",
                    "@Noun public record Meter(String id, BigDecimal owed) { @Verb public record Used(String id, int units) {} }")
            .type("meter.Metering", """
                    public final class Metering implements Business {
                        final Rule charge = on($.Meter.used, used -> {
                            db.upsert($.Meter, used.id(), $.Meter.owed.plus(money("0.10").multiply(BigDecimal.valueOf(used.units()))));
                        });
                    }""");

    @TempDir
    Path folder;

    private final int messages = Integer.getInteger("kontor.backtest.messages", 0);

    @Test
    @Timeout(7_200)
    void withTheSameCodeAndWithAnotherPrice() throws IOException, InterruptedException {
        try (var stage = new QuietNode(folder, METER.jar(folder), "")) {
            var operator = stage.operator();
            IntStream.range(0, Math.ceilDiv(messages, BATCH))
                    .forEach(batch -> operator.write("POST", "/events", batch(batch * BATCH)));
            stage.settle();
        }
        assertThat(measure("the same code", METER.file("notes.txt", "another release"))
                        .get("differences"))
                .isEmpty();
        assertThat(measure("another price", METER.edit("0.10", "0.11"))
                        .at("/sums/0/difference")
                        .decimalValue())
                .isEqualByComparingTo(BigDecimal.valueOf(messages, 2));
    }

    private String batch(int first) {
        return IntStream.range(first, Math.min(messages, first + BATCH))
                .mapToObj(n ->
                        "{'specversion':'1.0','source':'bench','id':'u-%d','type':'Meter.used','data':{'id':'m-%d','units':1}}"
                                .formatted(n, n % ACCOUNTS))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private JsonNode measure(String name, Sources code) {
        var jar = code.jar(folder).toString();
        var data = folder.resolve("data").toString();
        var printed = MeasuredCommand.run(
                "backtest of " + messages + " messages with " + name,
                Math.max(5, messages / 5_000),
                "backtest",
                "--business",
                jar,
                "--data",
                data,
                "--since",
                "1d",
                "--json");
        assertThat(printed.json().get("messages").asInt()).as(printed.err()).isGreaterThanOrEqualTo(messages);
        assertThat(printed.json().get("notReproduced")).isEmpty();
        return printed.json();
    }
}
