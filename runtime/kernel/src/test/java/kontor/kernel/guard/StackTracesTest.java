package kontor.kernel.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.Limits;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Sizes;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

class StackTracesTest {
    private static final String[] RUNTIME = {
        "kontor.kernel.model.RuleBodies", "kontor.kernel.run.replay.AttemptBody", "kontor.pekko.RunExecutor"
    };

    private static <T extends Throwable> T at(T thrown, String... classes) {
        thrown.setStackTrace(Stream.concat(Stream.of(classes), Stream.of(RUNTIME))
                .map(name -> new StackTraceElement(name, "call", name.replaceFirst(".*\\.", "") + ".java", 7))
                .toArray(StackTraceElement[]::new));
        return thrown;
    }

    private static String of(Throwable thrown) {
        return StackTraces.of(thrown, UnaryOperator.identity());
    }

    @Test
    void theFramesOfTheBusinessComeFirstAndThoseOfTheRuntimeAreLeftOut() {
        var cause = at(new IOException("no font"), "org.pdf.Font", "com.acme.print.Bills", "com.acme.shop.Shop");
        var thrown = at(new IllegalStateException("no bill", cause), "org.pdf.Pages", "com.acme.shop.Shop");

        assertThat(of(thrown)).isEqualTo("""
                In the business's code:
                \tat com.acme.print.Bills.call(Bills.java:7)
                \tat com.acme.shop.Shop.call(Shop.java:7)
                java.lang.IllegalStateException: no bill
                \tat org.pdf.Pages.call(Pages.java:7)
                \tat com.acme.shop.Shop.call(Shop.java:7)
                Caused by: java.io.IOException: no font
                \tat org.pdf.Font.call(Font.java:7)
                \tat com.acme.print.Bills.call(Bills.java:7)
                \t... 1 more""");
    }

    @Test
    void anExceptionOfTheBusinessItselfIsListedOnce() {
        assertThat(of(at(new ArithmeticException(), "bank.Bank")))
                .isEqualTo("java.lang.ArithmeticException\n\tat bank.Bank.call(Bank.java:7)");
    }

    @Test
    void causesThatFormACycleAreListedOnceAndAnUnreadableMessageIsLeftOut() {
        var first = new IllegalStateException("first");
        first.initCause(new IllegalStateException("second", first));
        var unreadable = new IllegalStateException() {
            @Override
            public String getMessage() {
                throw new StackOverflowError();
            }
        };

        assertThat(of(first)).containsOnlyOnce("first").containsOnlyOnce("second");
        assertThat(of(unreadable)).contains(unreadable.getClass().getName() + "\n\tat ");
    }

    @Test
    void theFilterSeesAMessageBeforeItIsCut() {
        var thrown = new IllegalStateException("x".repeat(395) + "password1234");

        assertThat(StackTraces.of(thrown, text -> text.replace("password1234", "[gone]")))
                .doesNotContain("passw");
    }

    @SeededTest(55)
    void anyExceptionFitsItsLimitKeepsItsRootCauseAndLogsNoMessage(long seed) {
        var random = new Random(seed);
        var parts = new String[] {"\n\tat ", "\r", ": ", " ", "\u2028", "\uD83D", "語", "\0", "Caused by: ", "\""};
        for (int round = 0; round < 40; round++) {
            Throwable thrown = at(new ArithmeticException("private"), "bank.Bank");
            for (int causes = random.nextInt(40); causes > 0; causes--) {
                var message = new StringBuilder("private");
                random.ints(random.nextInt(400), 0, parts.length)
                        .forEach(
                                part -> message.append(parts[part]).append(random.nextInt(9) == 0 ? "private" : "語語語"));
                var frames =
                        IntStream.range(0, random.nextInt(1_000)).mapToObj(i -> "org.lib.Level" + random.nextInt());
                thrown = at(
                        new IllegalStateException(message.toString(), thrown),
                        Stream.concat(frames, Stream.of("bank.Bank")).toArray(String[]::new));
            }
            var trace = of(thrown);

            assertThat(trace).as("round " + round).contains("bank.Bank.call", "ArithmeticException");
            assertThat(Sizes.ofText(trace)).isLessThanOrEqualTo(Limits.STACK_TRACE);
            assertThat(StackTraces.withoutMessages(trace)).doesNotContain("private", "語");
        }
    }

    @Test
    void anErrorWhoseDetailFillsItsRoomHasNoStackTrace() {
        assertThat(new Refused("KON-5001", "x".repeat(Limits.DETAIL))
                        .at("trace")
                        .stackTrace())
                .isNull();
    }
}
