package kontor.kernel.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A body that changes a variable of its rule gets a warning, and no other body does. */
@Tag("slow")
class CapturedChangesTest {
    private static List<String> warned(String bodies) throws ClassNotFoundException {
        var lines = bodies.lines().toList();
        var rules = IntStream.range(0, lines.size())
                .mapToObj(i -> "final Rule r" + i
                        + " = every(D, () -> { var list = new ArrayList<String>(); var map = new TreeMap<String, List<String>>();"
                        + " var sums = new long[1]; var box = new Box(); var two = List.of(\"a\", \"b\"); "
                        + lines.get(i) + "; });")
                .collect(Collectors.joining("\n"));
        var warnings = Compiled.shop(
                        "static final String D = \"0 0 * * *\"; static class Box { int n; void setN(int to) { n = to; } } static class Yard implements Business {\n"
                                + "static void fill(List<String> into) { into.add(\"\"); } static void mine(Runnable body) { step(\"s\", _ -> body.run()); }\n"
                                + rules + "}")
                .ineffectiveStatements();
        return IntStream.range(0, lines.size())
                .filter(i -> warnings.stream().anyMatch(one -> one.startsWith("KON-1133 rule Yard.r" + i + " ")))
                .mapToObj(lines::get)
                .toList();
    }

    @Test
    void eachKindOfBodyAndOfChangeIsNamed() throws ClassNotFoundException {
        var bodies = """
                all(two, atOnce(2), one -> { list.add(one); })
                all(two, Boolean.class, list::add)
                first(two, String.class, one -> { map.put(one, two); return one; })
                step("s", _ -> list.clear())
                step("s", _ -> map.get("a").add(""))
                step("s", _ -> two.forEach(list::add))
                step("s", _ -> two.forEach(one -> map.computeIfAbsent(one, _ -> two)))
                step("s", _ -> fill(list))
                step("s", _ -> Collections.sort(list))
                step("s", _ -> { sums[0] += 2; })
                step("s", _ -> { sums[0] = 2; })
                step("s", _ -> { box.n++; })
                step("s", _ -> box.setN(1))
                api.sql("books").transaction("s", _ -> list.add(""))
                mine(() -> list.add(""))
                var text = new StringBuilder(); step("s", _ -> text.append(1))
                var count = new java.util.concurrent.atomic.AtomicLong(); all(two, atOnce(2), _ -> count.incrementAndGet())
                """;

        assertThat(warned(bodies)).containsExactlyElementsOf(bodies.lines().toList());
    }

    @Test
    void readingAndChangingOnesOwnValuesIsNot() throws ClassNotFoundException {
        assertThat(warned("""
                list.add(""); step("s", _ -> System.out.println(list.get(0) + map.size() + sums[0] + box.n))
                two.forEach(list::add); fill(list)
                box.setN(1); step("s", _ -> new Box().setN(box.n))
                step("s", _ -> { var own = new ArrayList<>(list); own.addAll(list); fill(own); two.forEach(own::add); })
                list.addAll(all(two, String.class, one -> one + list.size()))
                all(two, atOnce(2), one -> { var own = new ArrayList<String>(); own.add(one); })
                var price = java.math.BigDecimal.ONE; step("s", _ -> price.add(price).setScale(2))
                var name = "x"; step("s", _ -> name.replace("x", "y"))
                """)).isEmpty();
    }

    @Test
    void aChangeIsFoundBehindAnInterface() throws ClassNotFoundException {
        var warnings = Compiled.shop("""
                interface Filler { void fill(List<String> into); }
                static class Adding implements Filler { public void fill(List<String> into) { into.add(""); } }
                static class Yard implements Business {
                    final Filler filler = new Adding();
                    final Rule fills = every("0 0 * * *", () -> {
                        var list = new ArrayList<String>();
                        step("s", _ -> { filler.fill(list); });
                    });
                }""").ineffectiveStatements();

        assertThat(warnings).singleElement().asString().startsWith("KON-1133 rule Yard.fills ");
    }
}
