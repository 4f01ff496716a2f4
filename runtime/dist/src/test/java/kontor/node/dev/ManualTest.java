package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code kontor docs} finds the pages of the real manual by what people type. */
class ManualTest {
    private static final Path DOCS = Path.of("../../docs").toAbsolutePath().normalize();

    private final Manual manual = new Manual(DOCS);

    @Test
    void everyPageHasATopicOfItsOwnThatFindsIt() {
        assertThat(manual.pages())
                .hasSizeGreaterThan(50)
                .allSatisfy(page -> assertThat(manual.find(page.topic())).contains(page.file()));
    }

    @Test
    void aWordOrATitleFindsTheGuideAndAPathTheReference() {
        Map.of(
                        "timer", "write/timers-and-waits.md",
                        " Timers and Waits", "write/timers-and-waits.md",
                        "waits", "write/timers-and-waits.md",
                        "saga", "recipes/saga.md",
                        "rules", "write/rules.md",
                        "Rules and messages", "write/rules.md",
                        "reference/rules", "reference/rules.md",
                        "../reference/rules.md#options", "reference/rules.md",
                        "docs/backup.md#restore", "backup.md",
                        "internals/log", "internals/log.md")
                .forEach((given, file) ->
                        assertThat(manual.find(given)).as(given).contains(DOCS.resolve(file)));
    }

    @Test
    void anUnknownTopicFindsNoFileOutsideTheManual() {
        for (var given : new String[] {"nonsense", "", "/etc/hosts", "write/../../CONTRIBUTING", "a\0b"}) {
            assertThat(manual.find(given)).as(given).isEmpty();
        }
        assertThat(manual.mentioning("CRON")).extracting(Manual.Page::topic).startsWith("schedules");
    }

    @Test
    void linksNameTopics() {
        assertThat(manual.text(manual.find("guarantees").orElseThrow()))
                .startsWith("# Guarantees and pitfalls")
                .contains("](entities)", "](reference/steps)")
                .doesNotContain(".md");
    }

    @Test
    void anErrorCodeIsExplainedByItsRow() {
        assertThat(manual.explanations("KON-1202")).singleElement().asString().contains("Code: KON-1202", "port");
        assertThat(manual.explanations("KON-2404").getFirst()).contains("is retried, or is refused if");
        assertThat(manual.explanations("KON-9999")).isEmpty();
    }
}
