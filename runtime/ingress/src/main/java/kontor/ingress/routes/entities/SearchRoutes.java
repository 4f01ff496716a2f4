package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.ModelBodies.Found;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.ModelBodies.Scored;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.VisibleRows;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Problem;
import kontor.kernel.port.Embedder;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** {@code POST /db/{noun}/search}: semantic search, by a text or an embedding. */
public final class SearchRoutes {
    public static final int DEFAULT_LIMIT = 20;
    public static final int MAX_LIMIT = 1_000;
    private static final List<String> MEMBERS = Bodies.members(Search.class);

    private final Function<Call, VisibleRows> visible;
    private final Embedder embedder;

    @Schema(
            name = "Search",
            with = "'oneOf':[{'required':['text']},{'required':['embedding']}],'additionalProperties':false")
    record Search(
            String text,
            List<Double> embedding,

            @Schema(with = "'minimum':1,'maximum':" + MAX_LIMIT + ",'default':" + DEFAULT_LIMIT)
            int limit,

            ObjectNode where) {}

    /**
     * Creates the routes.
     *
     * @param visible returns the rows that a call may read, and refuses an unknown noun
     * @param embedder computes a text's embedding; it must be the one that computed those of the rows
     */
    public SearchRoutes(Function<Call, VisibleRows> visible, Embedder embedder) {
        this.visible = visible;
        this.embedder = embedder;
    }

    public List<Route> routes() {
        var doc = new Route.Doc(
                "Rows nearest in meaning to a text or an embedding", List.of(), Search.class, 200, Found.class);
        return List.of(Route.of("POST", "/db/{noun}/search", doc, this::search).needs(RequiredAccess.READ_ROWS));
    }

    /** A search. Exactly one of text and vector is set. */
    private record SearchRequest(@Nullable String text, float @Nullable [] vector, int limit, Filter where) {}

    private Reply search(Call call) {
        var seen = visible.apply(call);
        var noun = seen.noun();
        if (!seen.scope().isSearchable()) {
            throw new KontorException(
                    Code.NOT_SEARCHABLE,
                    noun.name()
                            + (Meaning.any(seen.scope().stored())
                                    ? " is searched by fields that this caller may not read; use"
                                    : " has no @Searchable field, so it has no embeddings; mark a text field, or use")
                            + " GET /db/" + noun.name() + "?where=");
        }
        var request = read(call.json(Admission.MAX_DATA), noun);
        var vector = request.vector != null ? request.vector : embedder.embed(String.valueOf(request.text));
        var found = seen.nearest(vector, request.where, request.limit);
        var rows = found.stream()
                .map(one -> new Scored(Row.of(one.row().id(), one.row().entity()), one.score()));
        return Reply.json(200, new Found(rows.toList(), null));
    }

    // --- the body

    private SearchRequest read(JsonNode body, NounModel noun) {
        if (!body.isObject()) {
            throw Refusal.at(
                    Code.BODY_MISFIT, "", "expected an object with text or embedding, and optionally limit and where");
        }
        var problems = new ArrayList<Problem>();
        for (var member : body.properties()) {
            if (!MEMBERS.contains(member.getKey())) {
                var hint = Nearest.hint(member.getKey(), MEMBERS, "expected " + String.join(", ", MEMBERS));
                problems.add(new Problem("/" + Fit.escape(member.getKey()), "unknown member; " + hint));
            }
        }
        if (isGiven(body, "text") == isGiven(body, "embedding")) {
            problems.add(new Problem("", "expected either text or embedding"));
        }
        var text = text(body, problems);
        var vector = vector(body, problems);
        int limit = limit(body, problems);
        if (!problems.isEmpty()) {
            throw Refusal.misfit(Code.BODY_MISFIT, "the search", problems);
        }
        return new SearchRequest(text, vector, limit, where(body, noun));
    }

    private static boolean isGiven(JsonNode body, String member) {
        return body.hasNonNull(member);
    }

    private static @Nullable String text(JsonNode body, List<Problem> problems) {
        var text = body.path("text");
        if (isGiven(body, "text") && (!text.isTextual() || text.textValue().isBlank())) {
            problems.add(new Problem("/text", "expected a text that is not blank"));
        }
        return text.textValue();
    }

    private float @Nullable [] vector(JsonNode body, List<Problem> problems) {
        if (!isGiven(body, "embedding")) {
            return null;
        }
        var given = body.path("embedding");
        if (!given.isArray() || given.size() != embedder.dimensions()) {
            var size = given.isArray() ? given.size() + " of them" : "something else";
            problems.add(
                    new Problem("/embedding", "expected a list of " + embedder.dimensions() + " numbers, got " + size));
            return null;
        }
        var vector = new float[given.size()];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = given.get(i).isNumber() ? given.get(i).floatValue() : Float.NaN;
            if (!Float.isFinite(vector[i])) {
                problems.add(new Problem("/embedding/" + i, "expected a number"));
                return null;
            }
        }
        return vector;
    }

    private static int limit(JsonNode body, List<Problem> problems) {
        if (!isGiven(body, "limit")) {
            return DEFAULT_LIMIT;
        }
        var limit = body.path("limit");
        if (!limit.isInt() || limit.intValue() < 1 || limit.intValue() > MAX_LIMIT) {
            problems.add(new Problem("/limit", "expected a whole number from 1 to " + MAX_LIMIT));
        }
        return limit.intValue();
    }

    private static Filter where(JsonNode body, NounModel noun) {
        if (!isGiven(body, "where")) {
            return Filter.EVERY;
        }
        try {
            return Filters.parse(body.path("where"), noun);
        } catch (Refusal refusal) {
            var within = refusal.problems().stream()
                    .map(problem -> new Problem("/where" + problem.pointer(), problem.detail()))
                    .toList();
            throw new Refusal(refusal.code(), String.valueOf(refusal.getMessage()), within);
        }
    }
}
