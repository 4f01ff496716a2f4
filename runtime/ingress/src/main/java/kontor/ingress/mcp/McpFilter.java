package kontor.ingress.mcp;

import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import kontor.ingress.http.Call;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Permission.Operation;
import kontor.kernel.access.Permission.Scope;
import kontor.kernel.access.Policy;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the list of tools to the businesses and nouns that the URL names, for clients that take only so many. A business or
 * noun has the tools that a permission on it would allow.
 */
final class McpFilter {
    private final McpTools tools;
    private final Policy policy;

    McpFilter(McpTools tools, Policy policy) {
        this.tools = tools;
        this.policy = policy;
    }

    /** Returns the tools that the caller may use and asks for. Refused with KON-1442 if a name is unknown. */
    List<McpTool> offered(Call call) {
        var allowed = tools.offered(call.rights());
        var businesses = names(call.query().text("business"));
        var nouns = names(call.query().text("noun"));
        if (businesses.isEmpty() && nouns.isEmpty()) {
            return allowed;
        }
        var wanted = new HashSet<String>();
        businesses.forEach(business -> ofBusiness(business, allowed).forEach(tool -> wanted.add(tool.name())));
        nouns.forEach(noun -> ofNoun(noun, allowed).forEach(tool -> wanted.add(tool.name())));
        return allowed.stream().filter(tool -> wanted.contains(tool.name())).toList();
    }

    private static List<String> names(@Nullable String list) {
        return list == null
                ? List.of()
                : Stream.of(list.split(",", -1)).map(String::strip).distinct().toList();
    }

    private List<McpTool> ofBusiness(String given, List<McpTool> allowed) {
        var business = tools.business(given);
        var read = Permission.business(Operation.READ, business);
        var unknown = policy.unknownTarget(read);
        if (unknown != null) {
            throw new KontorException(Code.INVALID_PARAMETER, "the parameter 'business' is wrong: " + unknown);
        }
        return within(allowed, read, Permission.business(Operation.WRITE, business));
    }

    // A noun that the caller may not know is refused like one that does not exist.
    private List<McpTool> ofNoun(String noun, List<McpTool> allowed) {
        var found = within(
                allowed,
                Permission.noun(Operation.READ, noun),
                new Permission(Operation.WRITE, Scope.VERBS_OF_NOUN, noun));
        if (found.isEmpty()) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "the parameter 'noun' names '" + noun
                            + "', which has no tools for this caller; GET /db lists the nouns");
        }
        return found;
    }

    private List<McpTool> within(List<McpTool> allowed, Permission... permissions) {
        var rights = policy.resolve(List.of(permissions));
        return allowed.stream().filter(tool -> tool.offered().test(rights)).toList();
    }
}
