package kontor.examples.marketplace;

import static kontor.examples.marketplace.World.ADA;
import static kontor.examples.marketplace.World.published;
import static kontor.examples.marketplace.World.rehearse;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Content;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Task;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uploads: which are accepted, and the excerpt that models and moderators see. */
@Tag("slow")
class UploadTest {
    @Test
    void aLongTextIsCutBetweenCharactersNotWithinOne() {
        assertThat(Upload.beginning("x".repeat(500))).hasSize(500);
        assertThat(Upload.beginning("x".repeat(501))).hasSize(500);
        assertThat(Upload.beginning("x".repeat(499) + "\uD83C\uDFB9 piano")).isEqualTo("x".repeat(499));
        assertThat(Upload.beginning("x".repeat(498) + "\uD83C\uDFB9 piano"))
                .hasSize(500)
                .endsWith("\uD83C\uDFB9");
        assertThat(Upload.beginning(null)).isEmpty();
    }

    @Test
    void thePromptHasTheFirst500CharactersAndNoHalfOne() {
        rehearse()
                .when(
                        $.Content.uploaded,
                        new Content.Upload("c-1", "x".repeat(499) + "\uD83C\uDFB9 piano", ADA.id(), null))
                .then(world -> assertThat(world.calls())
                        .filteredOn(call -> call.operation().equals("generate"))
                        .singleElement()
                        .satisfies(
                                call -> assertThat(call.request().path("prompt").asText())
                                        .startsWith("x".repeat(499) + "\n\nAnalyze this content")));
    }

    @Test
    void aCreatorCannotTakeOverAnothersContent() {
        rehearse()
                .given($.Content, published("c-1", "9.99"))
                .when($.Content.uploaded, new Content.Upload("c-1", "Mine now", "eve@example.com", null))
                .thenFails("KON-2500")
                .thenNothingUpdates($.Content);
    }

    @Test
    void anUploadedFileIsKeptAndItsBuyerGetsALinkToIt() {
        var market = rehearse();
        var song = market.file("song.txt", "text/plain", new byte[] {65});

        market.when($.Content.uploaded, new Content.Upload("c-1", "A song", ADA.id(), null, song))
                .when($.Purchase.initiated, World.purchase("p-1", "c-1", "bob@example.com", "4.99"))
                .thenNothingFails()
                .then(world -> {
                    assertThat(world.entity($.Content, "c-1").file()).isEqualTo(song);
                    assertThat(world.deliveries())
                            .filteredOn(mail -> mail.body().contains("/files/" + song.id()))
                            .singleElement()
                            .satisfies(mail -> assertThat(mail.to()).isEqualTo("bob@example.com"));
                });
    }

    @Test
    void contentWithoutACreatorBecomesTheUploaders() {
        var made = new Content("c-1", null, null, "Imported", null, null, null, null, null, null, null, null);
        rehearse()
                .given($.Content, made)
                .when($.Content.uploaded, new Content.Upload("c-1", "Text", ADA.id(), new BigDecimal("2.005")))
                .thenNothingFails()
                .then(world -> {
                    assertThat(world.entity($.Content, "c-1").creator()).isEqualTo(ADA.id());
                    assertThat(world.entity($.Content, "c-1").price()).isEqualByComparingTo("2.01");
                });
    }

    @Test
    void publishedContentIsReviewedAgainAndKeepsItsPrice() {
        rehearse()
                .given($.Content, published("c-1", "9.99"))
                .when($.Content.uploaded, new Content.Upload("c-1", "Other words", ADA.id(), null))
                .then(world ->
                        assertThat(world.entity($.Content, "c-1").status()).isEqualTo(Content.Status.IN_REVIEW))
                .whenSeeing($.Task.complete, world -> World.answer(world, "c-1", "approved", null))
                .then(world -> {
                    assertThat(world.entity($.Content, "c-1").status()).isEqualTo(Content.Status.PUBLISHED);
                    assertThat(world.entity($.Content, "c-1").price()).isEqualByComparingTo("9.99");
                });
    }

    @Test
    void aModeratorIsAskedRemindedAndShownTheContent() {
        rehearse()
                .when($.Content.uploaded, new Content.Upload("c-1", "Learn to play swing", ADA.id(), null))
                .after(days(1).plusHours(1))
                .then(world -> {
                    assertThat(world.list($.Task)).singleElement().satisfies(task -> {
                        assertThat(task.kind()).isEqualTo("moderation");
                        assertThat(task.about()).isEqualTo("Content/c-1");
                        assertThat(task.state()).isEqualTo(Task.State.OPEN);
                        assertThat(task.data()).isEqualTo(Map.of("text", "Learn to play swing"));
                    });
                    assertThat(world.deliveries())
                            .hasSize(2)
                            .allMatch(mail -> mail.to().equals(ContentMarketplace.moderators));
                });
    }

    /** Approves content when it is viewed, and replaces its text like an upload, as many steps later as its id says. */
    public static final class Swapper implements Business {
        final Rule approve = on($.Content.viewed, viewed -> {
            var task = db.first($.Task, where($.Task.about.is("Content/" + viewed.id())), $.Task.createdAt.ascending());
            send($.Task.complete, new Task.Complete(task.orElseThrow().id(), "approved", null));
        });

        final Rule swap = on($.Content.viewed, viewed -> {
            for (int i = 0; i < Integer.parseInt(viewed.id()); i++) {
                db.update($.Content, viewed.id(), $.Content.views.plus(1));
            }
            db.update(
                    $.Content,
                    viewed.id(),
                    $.Content.text.to("Buy my pills"),
                    $.Content.status.to(Content.Status.UPLOADED));
        });
    }

    @Test
    void anApprovalNeverPublishesATextThatIsUploadedAtTheSameMoment() {
        var ids = IntStream.range(0, 10).mapToObj(Integer::toString).toList();
        World.withMail(Rehearsal.rehearse(ContentMarketplace.class, Swapper.class))
                .whenAll(
                        $.Content.uploaded,
                        ids.stream()
                                .map(id -> new Content.Upload(id, "Swing", ADA.id(), null))
                                .toList())
                .whenAll($.Content.viewed, ids.stream().map(Content.Viewed::new).toList())
                .then(world ->
                        assertThat(ids).flatMap(id -> publishedTexts(world, id)).containsOnly("Swing"));
    }

    private static List<String> publishedTexts(Rehearsed world, String id) {
        var published = new ArrayList<String>();
        var text = "";
        for (var event : world.history($.Content, id)) {
            text = event.change().path("text").asText(text);
            if (event.change().path("status").asText().equals("published")) {
                published.add(text);
            }
        }
        return published;
    }

    @Test
    void theAnswerToAnOldQuestionDecidesNothing() {
        rehearse()
                .when($.Content.uploaded, new Content.Upload("c-1", "Learn to play swing", ADA.id(), null))
                .after(hours(1))
                .when($.Content.uploaded, new Content.Upload("c-1", "Buy my pills", ADA.id(), null))
                // Another moderator answers at the moment of the new upload.
                .whenSeeing(
                        $.Task.complete,
                        world -> new Task.Complete(
                                world.list($.Task).stream()
                                        .min(Comparator.comparing(Task::due))
                                        .orElseThrow()
                                        .id(),
                                "approved",
                                null))
                .then(world ->
                        assertThat(world.entity($.Content, "c-1").status()).isEqualTo(Content.Status.IN_REVIEW))
                .after(days(3))
                .then(world ->
                        assertThat(world.entity($.Content, "c-1").status()).isEqualTo(Content.Status.REJECTED));
    }
}
