package kontor.node;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kontor.kernel.access.KeyRing;
import kontor.kernel.entity.EntityEvent;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.restore.Timelines;
import kontor.store.journal.KontorReadJournal;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.testkit.javadsl.TestProjection;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pekko Projections consumes the events of all entities of a noun, and resumes from its offset. */
@Tag("slow")
final class ProjectionTest {
    private static final Sources LIBRARY = Sources.of("library", "Library")
            .type("library.Author", "@Noun public record Author(String id, String name) {}")
            .type("library.Book", "@Noun public record Book(String id, String title) {}")
            .type("library.Shelf", "@Noun public record Shelf(String id, String room) {}")
            .type(
                    "library.Library",
                    "public final class Library implements Business { final Rule log = on($.Book.updated, book -> {}); }");

    private Offset offset = Offset.noOffset();
    private String tag = "Book";
    private int projections;

    @Test
    void aProjectionGetsAllHistoriesThenResumesAfterItsOffsetAndBeginsAgainIfRetentionHasPassedIt(@TempDir Path folder)
            throws Exception {
        try (var stage = new Stage(folder, LIBRARY)) {
            var desk = stage.operator();
            var node = stage.node();
            desk.write("POST", "/db/Author", "{'id':'x','name':'Ada'}");
            desk.write("POST", "/db/Book", "{'id':'b','title':'Notes'}");
            desk.write("POST", "/db/Book", "{'id':'a/7','title':'Sketch'}");
            desk.write("PATCH", "/db/Book/b", "{'title':'Notes, revised'}");
            desk.write("POST", "/db/Shelf", "{'id':'x','room':'attic'}");
            assertThat(project(node, 3, () -> {})).containsExactly("a/7 1 CREATED", "b 1 CREATED", "b 2 UPDATED");

            desk.write("DELETE", "/db/Book/b", "");
            desk.write("POST", "/db/Author", "{'id':'y','name':'Charles'}");
            assertThat(project(node, 2, () -> desk.write("POST", "/db/Book", "{'id':'c/9','title':'Letters'}")))
                    .containsExactly("b 3 DELETED", "c/9 1 CREATED");

            desk.write("POST", "/db/Book", "{'id':'d','title':'Memoir'}");
            var deleted = Map.of("Book.created", Instant.now());
            node.store().recordPruned(pruned -> pruned.and(deleted));
            assertThat(project(node, 6, () -> {})).startsWith("a/7 1 CREATED").endsWith("d 1 CREATED");

            var journal = PersistenceQuery.get(node.system())
                    .getReadJournalFor(KontorReadJournal.class, KontorReadJournal.ID);
            assertThatThrownBy(() -> await(
                            journal.eventsByTag("Shelf", Offset.noOffset()).runWith(Sink.head(), node.system())))
                    .hasMessageContaining("on($.Shelf.updated");
        }
    }

    /** Runs a projection from the last offset until it has handled some events. */
    private List<String> project(KontorNode node, int count, Runnable meanwhile) throws InterruptedException {
        var handled = new LinkedBlockingQueue<EventEnvelope<EntityEvent>>();
        var projection = TestProjection.create(
                        ProjectionId.of("books", "all"),
                        EventSourcedProvider.<EntityEvent>eventsByTag(node.system(), KontorReadJournal.ID, tag),
                        () -> Handler.fromFunction(envelope -> {
                            handled.add(envelope);
                            return CompletableFuture.completedStage(Done.done());
                        }))
                .withStartOffset(offset);
        var actor = node.system()
                .systemActorOf(ProjectionBehavior.create(projection), "books-" + ++projections, Props.empty());
        meanwhile.run();
        var lines = new ArrayList<String>();
        while (lines.size() < count) {
            var envelope = handled.poll(1, TimeUnit.MINUTES);
            assertThat(envelope).as("the event after %s", lines).isNotNull();
            offset = envelope.offset();
            lines.add(envelope.persistenceId().replace("entity|" + tag + "|", "") + " " + envelope.sequenceNr() + " "
                    + envelope.event().kind());
        }
        actor.tell(ProjectionBehavior.stopMessage());
        return lines;
    }

    @Test
    void aProjectionMissesNoEventOfAnImportWithoutRulesAMigrationOrARename(@TempDir Path folder) throws Exception {
        try (var stage = new Stage(folder, LIBRARY)) {
            var desk = stage.operator();
            var node = stage.node();
            desk.write("POST", "/db/Book", "{'id':'a','title':'Notes'}");
            assertThat(project(node, 1, () -> {})).containsExactly("a 1 CREATED");

            desk.write("POST", "/import/Shelf/no-rules", "{'rows':[{'id':'a','room':'attic'}]}");
            desk.write("POST", "/import/Book/no-rules", "{'rows':[{'id':'b','title':'Sketch'}]}");
            Runnable correction =
                    () -> desk.write("POST", "/import/Book/no-rules", "{'rows':[{'id':'a','title':'Drafts'}]}");
            assertThat(project(node, 3, correction)).containsExactly("b 1 CREATED", "a 1 CREATED", "a 2 UPDATED");

            var migrated = LIBRARY.edit("String title", "String title, int copies")
                    .edit(
                            "final Rule",
                            "final Migration copies = Migration.fill($.Book.copies, book -> 1); final Rule");
            assertThat(project(node, 5, () -> stage.deploy(migrated)))
                    .containsExactly("a 1 CREATED", "a 2 UPDATED", "a 3 UPDATED", "b 1 CREATED", "b 2 UPDATED");

            desk.write("DELETE", "/db/Book/b", "");
            stage.deploy(LIBRARY.type(
                            "library.Book",
                            "@Noun @Was(\"Book\") record Volume(String id, String title, int copies) {}")
                    .edit("$.Book", "$.Volume"));
            tag = "Volume";
            assertThat(project(node, 6, () -> {})).startsWith("a 1 CREATED").endsWith("b 3 DELETED");
            assertThat(project(node, 4, () -> desk.write("DELETE", "/db/Volume/a", "")))
                    .as("the history of a row whose previous event is a migration's")
                    .endsWith("a 3 UPDATED", "a 4 DELETED");
        }
    }

    @Test
    void aProjectionBeginsAgainAfterAMoveAndIsRefusedAfterARestore(@TempDir Path folder) throws Exception {
        try (var stage = new Stage(folder, LIBRARY)) {
            var node = stage.node();
            stage.operator().write("POST", "/db/Book", "{'id':'a','title':'Notes'}");
            assertThat(project(node, 1, () -> {})).containsExactly("a 1 CREATED");

            Timelines.recordMove(node.store(), 0, Instant.now());
            assertThat(project(node, 1, () -> {})).containsExactly("a 1 CREATED");

            new Timelines(node.store(), () -> KeyRing.EMPTY, folder, InstantSource.system(), _ -> {}).declareRestore();
            var journal = PersistenceQuery.get(node.system())
                    .getReadJournalFor(KontorReadJournal.class, KontorReadJournal.ID);
            assertThatThrownBy(() -> await(journal.eventsByTag(tag, offset).runWith(Sink.head(), node.system())))
                    .hasMessageContaining("start it without an offset");
            offset = Offset.noOffset();
            assertThat(project(node, 1, () -> {})).containsExactly("a 1 CREATED");
        }
    }
}
