package kontor.node.simulation.lives;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kontor.node.change.Sources;

/**
 * One release of a noun and its rules.
 *
 * @param place the record that has the fields
 * @param body the main rule's statements, with the placeholders that {@link #expand} replaces
 */
record Program(String noun, Place place, List<Field> fields, List<Statement> body) {
    enum Place {
        ROW("NOUN"),
        PAYLOAD("NOUN.Opened"),
        AWAITED_EVENT("NOUN.Paid"),
        STEP_RESULT("NOUN.Quote"),
        DELAYED_MESSAGE("NOUN.Due");

        private final String type;

        Place(String type) {
            this.type = type;
        }
    }

    /** Java code, and what it is to the edits. */
    record Statement(Role role, String code) {
        Statement replace(String old, String by) {
            return new Statement(role, code.replace(old, by));
        }
    }

    enum Role {
        /** Declares the variable {@code data}, which has the fields. */
        FETCH,
        /** Reads or writes one field. That of a delayed message is read by the rule that receives it. */
        USE,
        /** Takes no time, and declares nothing that another statement needs. */
        CALL,
        OTHER
    }

    static Sources sources(List<Program> programs) {
        var rules = programs.stream().map(Program::rules).collect(Collectors.joining());
        var sources = Sources.of("lender", "Lender")
                .type("lender.Letter", "@Noun public record Letter(String id, String text) {}")
                .type("lender.Lender", "import " + Partner.class.getName() + ";\n" + """
                        public final class Lender implements Business {
                            record Seller(String loan, String name) {
                                void pay(String key) { Partner.call(key, loan, "pay", name); }
                            }
                        """ + rules + "}");
        for (var program : programs) {
            sources = sources.type("lender." + program.noun, program.records());
        }
        return sources;
    }

    Optional<Field> field(int number) {
        return fields.stream().filter(field -> field.number() == number).findFirst();
    }

    boolean uses(Field field) {
        return mentions(field.name());
    }

    boolean mentions(String code) {
        return body.stream().anyMatch(statement -> statement.code().contains(code));
    }

    private String records() {
        var own = switch (place) {
            case ROW, AWAITED_EVENT -> "";
            case PAYLOAD -> "@Verb public record Opened(String id, int size" + components(place) + ") {}";
            case STEP_RESULT -> "public record Quote(String id" + components(place) + ") {}";
            case DELAYED_MESSAGE -> "@Verb public record Due(String id" + components(place) + ") {}";
        };
        return """
                @Noun public record %s(String id, int size, int payments%s) {
                    @Verb public record Paid(String id%s) {}
                    public record Part(String label%s) {}
                    %s
                }
                """.formatted(
                noun, components(Place.ROW), components(Place.AWAITED_EVENT), list(true, Field::declaration), own);
    }

    private String components(Place record) {
        return record == place ? list(false, Field::declaration) + ", " + noun + ".Part part" : "";
    }

    private String rules() {
        Predicate<Statement> isDelayed = one -> place == Place.DELAYED_MESSAGE && one.role() == Role.USE;
        var members = new StringBuilder(
                """
                final Rule main = on($.NOUN.%s, start -> {
                    var id = start.id();
                    var size = start.size();
                %s}).retry(new Retry(2, days(9), days(9)));
                """.formatted(place == Place.PAYLOAD ? "opened" : "created", code(isDelayed.negate())));
        if (place == Place.DELAYED_MESSAGE) {
            members.append("""
                    final Rule due = on($.NOUN.due, data -> {
                        var id = data.id() + "/due";
                        var size = id.length();
                        step("due", key -> Partner.call(key, id, "due", ""));
                    %s});
                    """.formatted(code(isDelayed)));
        }
        for (var field : fields) {
            members.append(field.migration());
            if (mentions(field.name() + "Of(")) {
                members.append("static Number %sOf(DATA data) { return %s; }\n"
                        .formatted(field.name(), field.readFrom("data")));
            }
        }
        return expand("static final class NOUNRules {\n" + members.toString().indent(4) + "}\n");
    }

    private String code(Predicate<Statement> which) {
        return body.stream().filter(which).map(one -> one.code().indent(4)).collect(Collectors.joining());
    }

    private String expand(String template) {
        var code = template;
        for (var field : fields) {
            code = code.replace("LITERAL_" + field.name(), field.literal());
        }
        return code.replace(", LITERALS", arguments(Field::literal))
                .replace(", COPIES", arguments(field -> field.readFrom("row")))
                .replace("DATA", place.type)
                .replace("NOUN", noun);
    }

    private String arguments(Function<Field, String> value) {
        return list(false, value) + ", new NOUN.Part(\"part\"" + list(true, value) + ")";
    }

    private String list(boolean nested, Function<Field, String> text) {
        return fields.stream()
                .filter(field -> field.nested() == nested)
                .map(field -> ", " + text.apply(field))
                .collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return records() + rules();
    }
}
