package kontor.node.simulation.lives;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import kontor.node.simulation.Draw;
import kontor.node.simulation.lives.Program.Place;

/**
 * One loan, and what its customer does. The inputs have true values for the fields of all releases, so that any release alone can be
 * given the same life.
 *
 * @param size a number that no other loan of the product has
 * @param scoredFrom the day until which the partner fails to score it
 */
record Life(Product product, int size, int scoredFrom, List<Input> inputs) {
    enum Act {
        OPEN,
        PAY,
        UPDATE
    }

    /** An act, with values by the numbers of their fields. */
    record Input(Plot.Day day, Act act, Map<Integer, BigDecimal> values) {
        @Override
        public String toString() {
            return "day " + day.number() + " " + act + " " + values;
        }
    }

    /** Draws a life that begins on the first of some days. */
    static Life draw(RandomGenerator random, Product product, int size, List<Plot.Day> days) {
        var first = days.getFirst();
        var row = values(random, product, size, first);
        var inputs = new ArrayList<>(List.of(new Input(first, Act.OPEN, new TreeMap<>(row))));
        int payday = random.nextInt(Draw.oneOf(random, 2, 5, days.size() + 2));
        for (int i = 0; i < days.size(); i++) {
            var day = days.get(i);
            boolean isDeployment = i > 0 && day.release() > days.get(i - 1).release();
            // A new field without a default is backfilled at once.
            if (product.place() == Place.ROW
                    && isDeployment
                    && (needsBackfill(product, day.release()) || random.nextInt(3) > 0)) {
                inputs.add(new Input(day, Act.UPDATE, update(random, product, day, row)));
            }
            if (i == payday) {
                inputs.add(new Input(
                        day,
                        Act.PAY,
                        product.place() == Place.AWAITED_EVENT ? values(random, product, size, day) : Map.of()));
            }
        }
        return new Life(product, size, first.number() + Draw.oneOf(random, 0, 5, 50, 150), inputs);
    }

    private static boolean needsBackfill(Product product, int release) {
        return !Collections.disjoint(product.edits().get(release), List.of(Edit.ADD_FIELD, Edit.ADD_UNREAD_FIELD));
    }

    private static Map<Integer, BigDecimal> values(RandomGenerator random, Product product, int size, Plot.Day day) {
        var values = new TreeMap<Integer, BigDecimal>();
        fields(product).forEach(field -> values.put(field.number(), field.whereAbsent(size)));
        product.programs()
                .get(day.release())
                .fields()
                .forEach(field -> values.put(field.number(), value(random, field)));
        return values;
    }

    /** Changes the fields of the day's release. The nested record is written as a whole, so it repeats its other values. */
    private static Map<Integer, BigDecimal> update(
            RandomGenerator random, Product product, Plot.Day day, Map<Integer, BigDecimal> row) {
        var values = new TreeMap<Integer, BigDecimal>();
        fields(product)
                .filter(Field::nested)
                .forEach(field -> values.put(field.number(), Objects.requireNonNull(row.get(field.number()))));
        product.programs()
                .get(day.release())
                .fields()
                .forEach(field -> values.put(field.number(), value(random, field)));
        row.putAll(values);
        return values;
    }

    private static Stream<Field> fields(Product product) {
        return product.programs().stream().flatMap(program -> program.fields().stream());
    }

    private static BigDecimal value(RandomGenerator random, Field field) {
        var whole = BigDecimal.valueOf(random.nextInt(100, 1_000));
        return field.type() == Field.Type.DECIMAL && random.nextInt(4) > 0 ? whole.add(Field.FRACTION) : whole;
    }

    String id() {
        return product.noun() + "-" + size;
    }

    int firstRelease() {
        return inputs.getFirst().day().release();
    }

    /** Returns the last value that the customer has given to a field. */
    String lastValue(int field) {
        return Field.meaning(inputs.stream()
                .flatMap(input -> Stream.ofNullable(input.values().get(field)))
                .toList()
                .getLast());
    }

    /** Whether a value arrives that the loan's first release could not hold, and so after the check of a later one. */
    boolean outgrowsItsTypes() {
        return inputs.stream()
                .filter(input -> input.day().release() > firstRelease())
                .flatMap(input -> input.values().values().stream())
                .anyMatch(value -> value.scale() > 0);
    }

    @Override
    public String toString() {
        return id() + ": " + inputs + ", scored from day " + scoredFrom;
    }
}
