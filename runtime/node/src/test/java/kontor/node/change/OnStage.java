package kontor.node.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The fixture of tests that edit the choir while one singer's run sleeps. */
@SuppressWarnings("NullAway.Init") // Each test begins with sources of its own.
abstract class OnStage {
    @TempDir
    Path folder;

    Stage stage;
    Operator operator;
    String run;

    /** Starts a node with the sources, and returns them. */
    Sources begin(Sources first) throws IOException, InterruptedException {
        stage = new Stage(folder, first);
        operator = stage.operator();
        run = Choir.join(operator, "ada");
        return first;
    }

    void awaitMails(String... subjects) {
        operator.awaitMails("choir@example.com", List.of(subjects));
    }

    @AfterEach
    void stop() {
        stage.close();
    }
}
