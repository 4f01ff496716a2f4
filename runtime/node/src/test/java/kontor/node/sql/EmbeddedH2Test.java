package kontor.node.sql;

import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EmbeddedH2Test {
    @Test
    void aDatabaseInMemoryKeepsItsRowsWhenTheConnectionOfEachStepIsClosed(@TempDir Path folder) throws IOException {
        var books = new Database("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
        try (var desk = new Desk(folder, books.entry("books", "pool-size = 1"))) {
            for (int i = 0; i < 5; i++) {
                assertThat(desk.outcome(() -> api.sql("books").transaction("post", connection -> {
                            Database.execute(connection, "create table if not exists ledger (amount int)");
                            Database.execute(connection, "insert into ledger values (set(@amount, 1))");
                        })))
                        .isEqualTo("completed");
            }
            assertThat(books.number("select sum(amount) from ledger")).isEqualTo(5);
        }
    }
}
