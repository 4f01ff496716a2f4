package kontor.node.simulation.lives;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;

/**
 * A numeric component of the record that a program's edits change.
 *
 * @param number identifies it through renames, and is also its default
 * @param nested whether it is in the record's component {@code part}
 */
record Field(int number, String name, boolean nested, Type type, Fallback fallback) {
    /** A release that has an {@code int} is sent 7.9 as 1,000,007, so that its effects show what the true value would cause. */
    private static final BigDecimal STAND_IN = new BigDecimal("999999.1");

    static final BigDecimal FRACTION = new BigDecimal("0.9");

    enum Type {
        INT,
        NULLABLE,
        DECIMAL
    }

    /** The author's word on data that lacks the field. */
    enum Fallback {
        NONE,
        DEFAULT,
        MIGRATION
    }

    Field(int number, boolean nested, Type type, Fallback fallback) {
        this(number, "f" + number, nested, type, fallback);
    }

    Field renamed() {
        return new Field(number, "g" + number, nested, type, fallback);
    }

    boolean isRenamed() {
        return equals(renamed());
    }

    Field widened() {
        return new Field(number, name, nested, Type.DECIMAL, fallback);
    }

    String declaration() {
        return (isRenamed() ? "@Was(\"f" + number + "\") " : "")
                + (fallback == Fallback.DEFAULT ? "@Default(\"" + number + "\") " : "")
                + switch (type) {
                    case INT -> "int ";
                    case NULLABLE -> "@Nullable Integer ";
                    case DECIMAL -> "BigDecimal ";
                }
                + name;
    }

    String migration() {
        return fallback == Fallback.MIGRATION
                ? "final Migration fill%d = Migration.fill($.NOUN.%s, loan -> %s(loan.size() + %d));\n"
                        .formatted(number, name, type == Type.DECIMAL ? "new BigDecimal" : "", number)
                : "";
    }

    /** Returns its true value in data that lacks it, which is the one that its default or migration supplies. */
    BigDecimal whereAbsent(int size) {
        return BigDecimal.valueOf(fallback == Fallback.MIGRATION ? size + number : number);
    }

    String literal() {
        return type == Type.DECIMAL ? "new BigDecimal(" + number + ")" : Integer.toString(number);
    }

    String readFrom(String variable) {
        return variable + (nested ? ".part()." : ".") + name + "()";
    }

    void put(ObjectNode record, BigDecimal value) {
        var fitting = type == Type.DECIMAL || value.scale() == 0
                ? value
                : value.add(STAND_IN).setScale(0);
        (nested ? record.withObjectProperty("part") : record).put(name, fitting);
    }

    String valueIn(JsonNode record) {
        var value = (nested ? record.path("part") : record).path(name);
        return value.isMissingNode() || value.isNull() ? "null" : meaning(new BigDecimal(value.asText()));
    }

    /** Returns the same text for a number of any type, and for its stand-in. */
    static String meaning(BigDecimal value) {
        return (value.compareTo(STAND_IN) > 0 ? value.subtract(STAND_IN) : value)
                .stripTrailingZeros()
                .toPlainString();
    }
}
