package kontor.node.cli.client;

import java.io.InputStream;
import java.util.Map;
import kontor.node.whatif.ProductionFiles;
import kontor.sdk.StoredFile;

/** The files of a running node, read over HTTP. */
public record NodeFileReader(NodeClient client) implements ProductionFiles {
    @Override
    public StoredFile.About about(String id) {
        var about = NodePast.patiently(() -> client.get(ApiPath.of("files", id, "about")));
        return new StoredFile.About(
                id,
                about.path("name").asText(),
                about.path("type").asText(),
                about.path("size").asLong(),
                about.path("sha256").asText());
    }

    @Override
    public InputStream open(String id) {
        return NodePast.patiently(() -> client.stream(ApiPath.of("files", id), Map.of()));
    }
}
