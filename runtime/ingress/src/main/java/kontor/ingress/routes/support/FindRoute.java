package kontor.ingress.routes.support;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.sdk.KontorException;
import kontor.sdk.MailAddress;
import kontor.sdk.spi.Code;

/** {@code GET /find}: the entities of any noun that have an id, a unique value or an indexed mail address. */
public record FindRoute(ApiContext context) {
    /** No id is longer, and people type no longer value. */
    private static final int LONGEST = 512;

    @Schema(name = "FoundEntities", required = true)
    record Found(
            List<Hit> items,
            @Schema("What was not searched, and why") List<String> notes) {}

    @Schema(name = "FoundEntity", required = true)
    record Hit(
            String noun,
            @Schema("The field that has the text") String field,
            Row row) {}

    public Route route() {
        return Route.get(
                        "/find",
                        "The entities that have an id or a unique value",
                        Found.class,
                        this::answer,
                        "find:text")
                .needs(RequiredAccess.READ_SOME_NOUN);
    }

    private Reply answer(Call call) {
        var text = MailAddress.clean(Objects.requireNonNullElse(call.query().text("text"), ""));
        if (text.isEmpty() || text.length() > LONGEST) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "'text' has " + text.length() + " characters; expected an id or a unique value of 1 to " + LONGEST);
        }
        var isAddress = MailAddress.isOne(text);
        var spellings = isAddress ? Accounts.spellings(text).distinct().toList() : List.of(text);
        var found = new Found(new ArrayList<>(), new ArrayList<>());
        BuiltIns.nouns(context.model()).stream()
                .filter(noun -> call.rights().seesRows(noun.name()))
                .forEach(noun -> search(new Lookup(context, context.rows(call, noun)), spellings, isAddress, found));
        return Reply.json(200, found);
    }

    private static void search(Lookup lookup, List<String> spellings, boolean isAddress, Found found) {
        var noun = lookup.rows().noun();
        var seen = new HashSet<String>();
        for (var field : noun.shape().fields()) {
            var isKey = field.name().equals("id") || field.unique();
            if (field.secret() || !(isKey || (isAddress && Accounts.isAddress(field)))) {
                continue;
            }
            var name = noun.name() + "." + field.name();
            if (lookup.obstacle(field.name()) instanceof String obstacle) {
                found.notes.add(name + " was not searched: " + obstacle + ".");
                continue;
            }
            var page = lookup.newest(field.name(), spellings, RelatedRows.MOST_ROWS);
            page.items().stream()
                    .filter(row -> seen.add(row.id()))
                    .forEach(
                            row -> found.items.add(new Hit(noun.name(), field.name(), Row.of(row.id(), row.entity()))));
            if (page.cursor() != null) {
                found.notes.add("Only the newest rows with this " + name + " are listed.");
            }
        }
    }
}
