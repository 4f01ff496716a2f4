package kontor.node.cli.client;

import kontor.node.transfer.NounFields;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Reads a noun's fields from a node's OpenAPI description. */
public final class NounSchemas {
    private NounSchemas() {}

    /** Returns the noun's fields. An unknown noun is refused, with similar names as suggestions. */
    public static NounFields fields(NodeClient client, String noun) {
        var fields = NounFields.of(noun, client.get(ApiPath.of("openapi.json")));
        if (fields == null) {
            client.get(ApiPath.of("db", noun, "count"));
            throw new KontorException(Code.NOT_FOUND, "the node does not describe the noun " + noun);
        }
        return fields;
    }
}
