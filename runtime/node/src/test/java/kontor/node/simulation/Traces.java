package kontor.node.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kontor.kernel.port.Futures.await;
import static kontor.node.simulation.Promise.THE_FORGOTTEN_LEAVE_NO_TRACE;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import kontor.node.simulation.Promise.Broken;

/** Searches a site for the names of persons. */
final class Traces {
    private static final int CONTEXT = 160;

    private final Site site;
    private final Consumer<Broken> found;

    Traces(Site site, Consumer<Broken> found) {
        this.site = site;
        this.found = found;
    }

    /** Forgets a person if the history has not, so it is the last check. */
    void check(Set<String> forgotten) throws IOException {
        inFiles();
        var members = History.MEMBERS.stream().filter(forgotten::contains).toList();
        if (members.isEmpty()) {
            members = History.MEMBERS.subList(0, 1);
            await(site.store().forget(Clients.noun(site.model()).name(), members.getFirst()));
        }
        search("a read", everythingReadable().toString(), members);
    }

    // Backups outlive forgetting, so a plain value of any person is one too many.
    private void inFiles() throws IOException {
        await(site.store().settled());
        try (var files = Files.walk(site.folder())) {
            for (var file : files.filter(one -> one.toString().matches(".*\\.db(-log|-wal)?"))
                    .sorted()
                    .toList()) {
                search("the file " + file.getFileName(), Files.readString(file, ISO_8859_1), History.MEMBERS);
            }
        }
    }

    /** A value may also be readable because it was encrypted for another person. */
    private List<Object> everythingReadable() {
        var store = site.store();
        var all = new ArrayList<Object>(Records.messages(store));
        Records.runs(store).forEach(run -> all.add(await(store.run(run.id()))));
        Records.shards(store).forEach(all::add);
        for (var noun : site.model().nouns()) {
            for (var row : Records.rows(store, noun.name())) {
                all.add(row);
                all.add(await(store.history(noun.name(), row.id(), 0, 1_000)));
            }
        }
        return all;
    }

    private void search(String where, String text, List<String> members) {
        for (var member : members) {
            int at = text.indexOf(History.surnameOf(member));
            if (at >= 0) {
                var around = text.substring(Math.max(0, at - CONTEXT), Math.min(text.length(), at + CONTEXT));
                found.accept(
                        THE_FORGOTTEN_LEAVE_NO_TRACE.broken(where + " has …" + around.replaceAll("[^ -~]", ".") + "…"));
                return;
            }
        }
    }
}
