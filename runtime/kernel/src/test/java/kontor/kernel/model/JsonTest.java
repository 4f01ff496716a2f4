package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Records on the wire: their components, and none of their other getters. */
class JsonTest {
    record Bill(String id, BigDecimal amount, boolean isPaid, Instant getBy) {
        public boolean isOverdue() {
            return true;
        }

        public String getTotal() {
            return "never";
        }

        public Bill paid() {
            return new Bill(id, amount, true, getBy);
        }
    }

    @Test
    void aRecordIsItsComponents() {
        var bill = new Bill("b-1", new BigDecimal("29.90"), false, Instant.parse("2026-11-01T00:00:00Z"));
        var json = Json.of(bill);
        assertThat(Json.text(json))
                .isEqualTo("{\"id\":\"b-1\",\"amount\":29.90,\"isPaid\":false,\"getBy\":\"2026-11-01T00:00:00Z\"}");
        assertThat(Json.as(json, Bill.class)).isEqualTo(bill);
    }

    record Appointment(ZonedDateTime at, OffsetDateTime until) {}

    @Test
    void aTimeKeepsItsZone() {
        var appointment = new Appointment(
                ZonedDateTime.parse("2026-10-24T10:00+02:00[Europe/Berlin]"),
                OffsetDateTime.parse("2026-10-24T11:00+02:00"));
        var json = Json.of(appointment);
        assertThat(json.path("at").asText()).isEqualTo("2026-10-24T10:00:00+02:00[Europe/Berlin]");

        var read = Objects.requireNonNull(Json.as(json, Appointment.class));
        assertThat(read).isEqualTo(appointment);
        assertThat(read.at().plusDays(7)).hasToString("2026-10-31T10:00+01:00[Europe/Berlin]");
    }
}
