package kontor.kernel.entity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Cause;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shapes;
import kontor.sdk.AtLeast;
import kontor.sdk.Personal;
import kontor.sdk.words.Change;
import kontor.sdk.words.Noun;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersonalSumTest {
    record Employee(String id, @Personal @AtLeast(0) long pay) {}

    @ParameterizedTest
    @ValueSource(longs = {-1_000_000, Long.MAX_VALUE})
    void aRefusedSumDoesNotRevealAPersonalNumber(long amount) {
        var noun = new NounModel(
                "Employee", new Noun<>("Employee", Employee.class), Shapes.struct(Employee.class), false, "");
        var state = new EntityState(
                1, Instant.EPOCH, Instant.EPOCH, false, (ObjectNode) Json.of(new Employee("ada", 777_123)), "");
        var update = new EntityCommand.Update(
                List.of(new EntityCommand.FieldChange("pay", Change.Kind.ADD, Json.of(amount))), false);

        var decision = Entities.decide(
                noun, "ada", state, update, new Entities.Asked(new StepKey("r", 0, "h"), Cause.UNKNOWN, Instant.EPOCH));

        assertThat(decision)
                .isInstanceOf(Decision.Refused.class)
                .asString()
                .contains("/pay")
                .doesNotContain(BigInteger.valueOf(amount)
                        .add(BigInteger.valueOf(777_123))
                        .toString());
    }
}
