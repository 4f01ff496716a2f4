package kontor.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class RowStatesTest {
    record Loan(String id, long amount, int months, Long fee) {}

    private static Loan read(String state) {
        return RowStates.of(WireJson.parse(("{\"state\":" + state + "}").getBytes(StandardCharsets.UTF_8)), Loan.class);
    }

    @Test
    void aHiddenPrimitiveIsReportedOnce() {
        var lines = new ArrayList<String>();
        var logger = Logger.getLogger(KontorClient.class.getName());
        logger.setFilter(line -> !lines.add(line.getMessage()));
        try {
            assertThat(read("{\"id\":\"a\",\"months\":0}").amount()).isZero();
            read("{\"id\":\"b\",\"months\":3}");
        } finally {
            logger.setFilter(null);
        }

        assertThat(lines).singleElement().asString().contains("KON-1888", "Loan.amount");
    }
}
