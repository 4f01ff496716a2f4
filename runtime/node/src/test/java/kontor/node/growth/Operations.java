package kontor.node.growth;

import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kontor.node.access.Caller;
import kontor.sdk.Db;
import kontor.sdk.Do;

/** The routes and the operations of the SDK, as the product itself lists them. */
final class Operations {
    private Operations() {}

    /** Of the verbs, it has those to which a built-in rule listens, each at one of its addresses. */
    static Set<String> routes(Caller root) {
        var routes = new TreeSet<String>();
        var builtIn = root.get("/rules")
                .json()
                .path("items")
                .valueStream()
                .filter(rule -> rule.path("builtIn").asBoolean())
                .map(rule -> "/verbs/" + rule.path("listens").asText())
                .toList();
        var paths = root.get("/openapi.json").json().path("paths");
        for (var path : paths.properties()) {
            var asVerb = path.getKey().replaceAll("/db/(\\w+)(?:/id)?/\\{id}/(\\w+)", "/verbs/$1.$2");
            var target = paths.has(asVerb) ? asVerb : path.getKey();
            if (!target.startsWith("/verbs/") || builtIn.contains(target)) {
                path.getValue().fieldNames().forEachRemaining(method -> routes.add(route(method, target)));
            }
        }
        return routes;
    }

    static boolean hasProbe(String route) {
        return Probe.ALL.stream()
                .map(probe -> probe.text()
                        .replaceFirst("^SESSION ", "")
                        .replaceFirst("^STREAM", "GET")
                        .split("[ ?#]", -1))
                .anyMatch(words -> words.length > 1 && route(words[0], words[1]).equals(route));
    }

    // All nouns share a route, and so do both forms of an entity's path.
    private static String route(String method, String path) {
        return method.toUpperCase(Locale.ROOT) + " "
                + Fixtures.PLACEHOLDER
                        .matcher(path)
                        .replaceAll("{}")
                        .replace("/id/{}", "/{}")
                        .replaceAll("/[A-Z]\\w*(?=/|$)", "/Noun");
    }

    /** The methods of {@code Do}, of all that its fields lead to, and of a transaction, as a rule writes them. */
    static Stream<String> ofSdk() {
        return Stream.concat(methods("", Do.class), methods("tx.", Db.Transaction.class))
                .distinct();
    }

    private static Stream<String> methods(String prefix, Class<?> type) {
        return Stream.concat(
                Stream.of(type.getMethods())
                        .filter(method -> method.getDeclaringClass() == type)
                        .map(method -> prefix + method.getName()),
                Stream.of(type.getFields()).flatMap(field -> methods(prefix + field.getName() + ".", field.getType())));
    }
}
