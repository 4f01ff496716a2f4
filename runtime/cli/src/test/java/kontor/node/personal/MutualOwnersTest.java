package kontor.node.personal;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two entities name each other with {@code @Personal(of = …)}, so that neither leads to a person. */
@Tag("slow")
final class MutualOwnersTest {
    private static final Sources LETTING = Sources.of("letting", "Letting")
            .type("letting.Letting", "public final class Letting implements Business {}")
            .type("letting.Lease", """
                    @Noun public record Lease(String id, Ref<Deposit> deposit, @Personal(of = "deposit") String remark) {}""")
            .type("letting.Deposit", """
                    @Noun public record Deposit(String id, Ref<Lease> lease, @Personal(of = "lease") String iban) {}""");

    @Test
    void theyCanBeWrittenAndAnErasureReachesTheValuesThatNameTheErasedEntity(@TempDir Path folder)
            throws IOException, InterruptedException {
        try (var stage = new Stage(folder, LETTING)) {
            var desk = stage.operator();
            desk.write("POST", "/db/Lease/l1", "{'deposit':'d1','remark':'Smokes'}");
            desk.write("POST", "/db/Deposit/d1", "{'lease':'l1','iban':'CH9300762011623852957'}");
            desk.write("PATCH", "/db/Lease/l1", "{'remark':'Snores'}");
            assertThat(desk.get("/db/Lease/l1").at("/state/remark").asText()).isEqualTo("Snores");
            assertThat(desk.get("/db/Deposit/d1").toString()).contains("CH93");

            assertThat(kontor("forget", "Deposit", "d1", "--url", desk.url()).exit())
                    .isZero();

            assertThat(desk.get("/db/Lease/l1/history").toString()).doesNotContain("Smokes", "Snores");
            assertThat(desk.get("/db/Deposit/d1").toString()).doesNotContain("CH93");
        }
    }
}
