package kontor.node.cli;

import java.util.List;
import kontor.kernel.port.Meters;
import kontor.node.Businesses;
import kontor.node.cli.terminal.Text;
import kontor.node.release.Candidate;
import kontor.store.personal.PersonalStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Creates the keyspace and the tables of a cluster's store. */
@Command(
        name = "schema",
        description = {
            "Create the schema or keyspace and the tables of a cluster's store, or upgrade them to this version.",
            "",
            "The address comes from the configuration, KONTOR_POSTGRES_URL or KONTOR_CASSANDRA_CONTACT_POINTS. On"
                    + " PostgreSQL a node does this itself. On Cassandra, run it once before the first node starts,"
                    + " and before nodes with new nouns or fields start. Existing data is kept; a noun's rows are"
                    + " rebuilt if the type or index of a field has changed. The command is safe to repeat."
        },
        footer = {"", "Example: ./kontor schema --business my-business/target/my-business.jar"})
final class SchemaCommand extends BaseCommand {
    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Override
    int execute() {
        var config = folder.config();
        var creating = config.store().creatingSchema();
        var candidate = new Candidate(Businesses.load(config.businesses()));
        try (var store =
                PersonalStore.ofCommand(creating.open(config.site(), List.of(), Meters.NONE), config.personalKeys())) {
            var model = candidate.modelIn(store);
            store.adopt(model);
            out().println(creating.place() + ": tables of "
                    + Text.count(model.nouns().size(), "noun") + ", "
                    + Text.count(config.node().shards(), "shard"));
        }
        return ExitCode.OK;
    }
}
