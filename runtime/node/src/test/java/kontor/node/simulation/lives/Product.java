package kontor.node.simulation.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import kontor.node.simulation.Draw;
import kontor.node.simulation.lives.Program.Place;

/**
 * A kind of loan through all releases.
 *
 * @param programs its program in each release
 * @param edits what each release has changed; nothing for the first
 */
record Product(List<Program> programs, List<List<Edit>> edits) {
    static Product draw(RandomGenerator random, String noun, List<List<Edit>> planned) {
        var all = planned.stream().flatMap(List::stream).toList();
        var place = all.contains(Edit.ADD_FIELD_WITH_MIGRATION) || random.nextInt(3) == 0
                ? Place.ROW
                : Draw.oneOf(random, Place.values());
        var author = new Author(random, noun, place, all);
        var programs = new ArrayList<>(List.of(author.program()));
        var edits = new ArrayList<List<Edit>>(List.of(List.of()));
        for (var release : planned) {
            edits.add(release.stream().filter(author::make).toList());
            programs.add(author.program());
        }
        return new Product(programs, edits);
    }

    String noun() {
        return programs.getFirst().noun();
    }

    Place place() {
        return programs.getFirst().place();
    }

    /** Returns the first program, and the lines that each release has changed. */
    @Override
    public String toString() {
        var text = new StringBuilder(programs.getFirst().toString());
        for (int release = 1; release < programs.size(); release++) {
            var before = programs.get(release - 1).toString().lines().toList();
            var after = programs.get(release).toString().lines().toList();
            text.append("release %d: %s\n".formatted(release, edits.get(release)));
            before.stream().filter(line -> !after.contains(line)).forEach(line -> text.append("-    " + line + "\n"));
            after.stream()
                    .filter(line -> !before.contains(line))
                    .forEach(line -> text.append("+%3d %s\n".formatted(after.indexOf(line) + 1, line)));
        }
        return text.toString();
    }
}
