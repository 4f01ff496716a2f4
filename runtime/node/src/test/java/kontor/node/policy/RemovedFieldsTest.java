package kontor.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An earlier version shows the fields that a release has removed, within policies and until an erasure. */
@Tag("slow")
class RemovedFieldsTest {
    @Test
    void aRemovedFieldIsHiddenUnderAPolicyAndErasedWithItsPerson(@TempDir Path folder) throws IOException {
        try (var site = new Ticketing(folder, Ticketing.SOURCES, "")) {
            site.create("Organiser", "{'id':'jazz'}");
            site.create(
                    "Show",
                    "{'id':'s','organiser':'jazz','title':'Jam','published':true,'left':1,'margin':4711,'notes':'Adalind'}");
        }
        var removed = Ticketing.SOURCES.edit(
                "@Nullable Long margin, @Personal(of = \"organiser\") @Nullable String notes,", "");
        try (var site = new Ticketing(folder, removed, "")) {
            var first = "/db/Show/s?version=1";
            assertThat(site.root().get(first).text()).contains("4711", "Adalind");
            assertThat(site.anyone().get(first).text()).contains("Jam").doesNotContain("4711", "asWritten");

            site.root().send("DELETE", "/db/Organiser/jazz?forget=true", "");
            assertThat(site.root().get(first).text()).contains("4711").doesNotContain("Adalind");
        }
    }
}
