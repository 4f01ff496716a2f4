package kontor.node.simulation.lives;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import kontor.node.simulation.Draw;
import kontor.node.simulation.lives.Program.Place;
import kontor.node.simulation.lives.Program.Role;
import kontor.node.simulation.lives.Program.Statement;

/**
 * Draws a program and edits it. No edit changes what an existing step's body does with its values, or moves a read across a sleep. A run
 * that rightly moves therefore has exactly the effects of the new release.
 */
final class Author {
    private static final String CALL = "Partner.call(";
    private static final String CALL_WITH_SIZE = "Partner.callNoting(size, ";
    private static final String SELLERS = "List.of(\"cy\", \"al\", \"bo\")";

    private final RandomGenerator random;
    private final String noun;
    private final Place place;
    private final List<Field> fields = new ArrayList<>();
    private final List<Statement> body = new ArrayList<>();

    /** Numbers the fields, steps and variables. All have two digits, so that no name contains another. */
    private int number = 10;

    Author(RandomGenerator random, String noun, Place place, List<Edit> planned) {
        this.random = random;
        this.noun = noun;
        this.place = place;
        append(Role.OTHER, "db.upsert($.Letter, id, $.Letter.text.to(\"Welcome\"));");
        append(Role.OTHER, sleep());
        insertAfter(0, Role.OTHER, sleep());
        if (planned.contains(Edit.REORDER_ITEMS) || random.nextInt(6) == 0) {
            body.add(1, new Statement(Role.OTHER, "var sellers = " + SELLERS + ";\n" + payouts()));
        }
        if (planned.contains(Edit.PREPEND_ID) || random.nextInt(4) == 0) {
            body.add(1, new Statement(Role.OTHER, "var reference = " + chance() + ";\n" + call("reference")));
            insertAfter(2, Role.OTHER, call("reference"));
        }
        if (!planned.contains(Edit.APPEND_WAIT) && place != Place.AWAITED_EVENT && random.nextBoolean()) {
            insertAfter(1, Role.OTHER, waiting());
        }
        if (random.nextInt(3) == 0) {
            insertAfter(0, Role.OTHER, "step(\"score\", key -> Partner.score(id));");
        }
        insertAfter(0, Role.FETCH, fetch());
        insertAfter(0, Role.CALL, call("\"notice\""));
        body.add(1, new Statement(Role.CALL, call("\"offer\"")));
        for (int i = 0; i < 2; i++) {
            var field = addField(Field.Type.INT, random.nextInt(4) == 0 ? Field.Fallback.DEFAULT : Field.Fallback.NONE);
            insertAfter(indexes(Role.FETCH).getFirst(), Role.USE, use(field));
        }
        addField(Field.Type.INT, Field.Fallback.NONE);
        if (place == Place.ROW && random.nextInt(3) == 0) {
            insertAfter(
                    0,
                    Role.OTHER,
                    "var row = db.get($.NOUN, id);\ndb.upsert($.NOUN, new NOUN(id, size, row.payments(), COPIES));");
        }
    }

    Program program() {
        return new Program(noun, place, List.copyOf(fields), List.copyOf(body));
    }

    /** Makes an edit. Returns false if the program has nothing to which it applies. */
    boolean make(Edit edit) {
        var before = program();
        switch (edit) {
            case NOTHING -> {
                return true;
            }
            case APPEND_STEP -> append(Role.CALL, call("\"thanks\""));
            case APPEND_ID -> append(Role.OTHER, report(chance()));
            case CAPTURE_MORE -> replace(CALL, CALL_WITH_SIZE);
            case CAPTURE_FEWER -> replace(CALL_WITH_SIZE, CALL);
            case ADD_UNREAD_FIELD -> addField(newType(), Field.Fallback.NONE);
            case ADD_FIELD_WITH_DEFAULT -> append(Role.USE, use(addField(Field.Type.INT, Field.Fallback.DEFAULT)));
            case ADD_FIELD_WITH_MIGRATION -> append(Role.USE, use(addField(newType(), Field.Fallback.MIGRATION)));
            case ADD_FIELD -> append(Role.USE, use(addField(newType(), Field.Fallback.NONE)));
            case REMOVE_UNREAD_FIELD -> anyField(field -> !before.uses(field)).ifPresent(this::remove);
            case REMOVE_FIELD ->
                anyField(field -> before.uses(field) && hasOneTrueValue(field)).ifPresent(this::remove);
            case RENAME_FIELD ->
                anyField(field -> !field.isRenamed()).ifPresent(field -> change(field, field.renamed()));
            case WIDEN_FIELD ->
                anyField(field -> before.uses(field) && field.type() == Field.Type.INT)
                        .ifPresent(field -> change(field, field.widened()));
            case REWORD -> replace("Welcome", "Welcome!");
            case INSERT_STEP -> insertAfter(0, Role.CALL, call("\"news\""));
            case REORDER_STEPS ->
                Collections.swap(
                        body, indexes(Role.CALL).getFirst(), indexes(Role.CALL).getLast());
            case REORDER_ITEMS ->
                replace(SELLERS, SELLERS + Draw.oneOf(random, ".reversed()", ".stream().sorted().toList()"));
            case PREPEND_ID -> {
                var variable = "v" + number++;
                body.addFirst(new Statement(Role.OTHER, "var " + variable + " = " + chance() + ";"));
                append(Role.OTHER, call(variable));
            }
            case APPEND_WAIT -> append(Role.OTHER, waiting());
        }
        return !program().equals(before);
    }

    // --- fields

    private Field addField(Field.Type type, Field.Fallback fallback) {
        fields.add(new Field(number++, fallback != Field.Fallback.MIGRATION && random.nextInt(3) == 0, type, fallback));
        return fields.getLast();
    }

    // A delayed message without an optional component still fits its verb.
    private Field.Type newType() {
        return place != Place.DELAYED_MESSAGE && random.nextInt(3) == 0 ? Field.Type.NULLABLE : Field.Type.INT;
    }

    // Once a row's part is overwritten without a removed field, both its last value and its default would be right.
    private boolean hasOneTrueValue(Field field) {
        return place != Place.ROW || !field.nested() || field.fallback() == Field.Fallback.NONE;
    }

    private Optional<Field> anyField(Predicate<Field> suits) {
        var suitable = fields.stream().filter(suits).toList();
        return suitable.isEmpty() ? Optional.empty() : Optional.of(Draw.among(random, suitable));
    }

    private void change(Field field, Field changed) {
        fields.set(fields.indexOf(field), changed);
        replace(field.name(), changed.name());
    }

    private void remove(Field field) {
        fields.remove(field);
        body.removeIf(statement -> statement.code().contains(field.name()));
    }

    // --- the body

    private void append(Role role, String code) {
        body.add(new Statement(role, code));
    }

    private void insertAfter(int index, Role role, String code) {
        body.add(random.nextInt(index, body.size()) + 1, new Statement(role, code));
    }

    private List<Integer> indexes(Role role) {
        return IntStream.range(0, body.size())
                .filter(i -> body.get(i).role() == role)
                .boxed()
                .toList();
    }

    private void replace(String old, String by) {
        body.replaceAll(statement -> statement.replace(old, by));
    }

    // --- statements

    /** Returns a step whose body evaluates an expression, and tells the partner. */
    private String call(String expression) {
        return call("s" + number++, expression);
    }

    private String call(String step, String expression) {
        return "step(\"%s\", key -> %skey, id, \"%s\", %s));"
                .formatted(step, Draw.oneOf(random, CALL, CALL_WITH_SIZE), step, expression);
    }

    /** Like {@link #call}, but the rule evaluates the expression. */
    private String report(String expression) {
        var variable = "v" + number++;
        return "var " + variable + " = " + expression + ";\n" + call(variable);
    }

    private String days() {
        return "days(" + Draw.oneOf(random, 7, 30, 45, 45, 90, 400) + ")";
    }

    private String sleep() {
        return "sleep(" + days() + ");";
    }

    private String chance() {
        return "\"#\" + " + Draw.oneOf(random, "newId()", "kontor.sdk.spi.Run.current().random().nextLong()");
    }

    private String payouts() {
        var pay = call("pay", "seller");
        return switch (random.nextInt(6)) {
            case 0 -> "for (var seller : sellers) { %s %s }".formatted(pay, sleep());
            case 1 ->
                "for (var seller : sellers) { step(\"pay\", new Seller(id, seller)::pay); %s }".formatted(sleep());
            case 2 -> "for (var i : List.of(0, 1, 2)) { %s %s }".formatted(call("pay", "sellers.get(i)"), sleep());
            case 3 ->
                "for (var seller : sellers) { var order = Map.of(\"to\", seller); %s %s }"
                        .formatted(call("pay", "order.get(\"to\")"), sleep());
            case 4 ->
                "for (var seller : sellers) { all(List.of(1), Integer.class, one -> { %s return one; }); %s }"
                        .formatted(pay, sleep());
            default ->
                "var head = sellers.getFirst(); var tail = sellers.getLast();\n%s %s %s"
                        .formatted(call("pay", "head"), sleep(), call("pay", "tail"));
        };
    }

    private String waiting() {
        var what = Draw.oneOf(random, "$.NOUN.paid", "$.NOUN.paid", "$.NOUN.payments.changes()") + ", about(id)";
        return report(
                random.nextBoolean()
                        ? "next(%s, %s).isPresent()".formatted(what, days())
                        : "!sleep(%s, unless(%s))".formatted(days(), what));
    }

    private String fetch() {
        return switch (place) {
            case ROW ->
                "var data = "
                        + Draw.oneOf(
                                random,
                                "start;",
                                "db.get($.NOUN, id);",
                                "db.find($.NOUN, id).orElseThrow();",
                                "db.list($.NOUN, where($.NOUN.size.is(size))).getFirst();");
            case PAYLOAD -> "var data = start;";
            case AWAITED_EVENT ->
                "var data = next($.NOUN.paid, about(id), %s).orElse(null);\nif (data == null) { %s return; }"
                        .formatted(days(), call("\"late fee\""));
            case STEP_RESULT ->
                "var data = "
                        + Draw.oneOf(
                                random,
                                "step(\"quote\", DATA.class, key -> new DATA(id, LITERALS));",
                                "all(List.of(1), DATA.class, one -> new DATA(id, LITERALS)).getFirst();");
            case DELAYED_MESSAGE ->
                "send($.NOUN.due, new DATA(id, LITERALS), in(%s));\n%s".formatted(days(), call("sent", "\"\""));
        };
    }

    private String use(Field field) {
        var name = field.name();
        return switch (random.nextInt(place == Place.ROW ? 7 : 4)) {
            case 0 -> call(field.readFrom("data"));
            case 1 -> report(field.readFrom("data"));
            case 2 -> report(name + "Of(data)");
            case 3 ->
                report("Optional.of(data).map(DATA::%s).orElse(null)"
                        .formatted(field.nested() ? "part).map(NOUN.Part::" + name : name));
            default ->
                report(field.readFrom(
                        field.nested() || random.nextBoolean()
                                ? "db.get($.NOUN, id)"
                                : "db.update($.NOUN, id, $.NOUN.%s.plus(LITERAL_%s))".formatted(name, name)));
        };
    }
}
