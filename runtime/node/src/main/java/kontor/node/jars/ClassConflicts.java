package kontor.node.jars;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * Finds the classes that a jar would have on its own, and that another jar of the release replaces with different ones. Copies among a jar's
 * own libraries are no conflict, because its tests have seen the same one.
 */
public final class ClassConflicts {
    private static final String CLASS = ".class";
    private static final int MAX_NAMES = 3;

    /** No rule asks for the texts of a checkout, so the node has one set of them. */
    private static final Pattern NODE_TEMPLATE = Pattern.compile("templates/kontor-(checkout|payment)\\..*");

    private final List<OpenJar> jars;
    private final Predicate<String> isNodes;
    private final boolean hasTeams;
    private final VocabularyClasses vocabulary;
    private final Map<Pair, List<String>> found = new LinkedHashMap<>();

    private enum Difference {
        NONE,
        CODE,
        WORDS
    }

    private record Pair(OpenJar used, OpenJar hidden, OpenJar bundle, Difference difference) {}

    private ClassConflicts(List<OpenJar> jars, Predicate<String> isNodes, boolean hasTeams) throws IOException {
        this.jars = jars;
        this.isNodes = isNodes;
        this.hasTeams = hasTeams;
        this.vocabulary = new VocabularyClasses(jars);
    }

    /**
     * Compares the jars of a release.
     *
     * @param isNodes whether a file is taken from the node, whatever the jars have
     * @param hasTeams whether several jars have businesses. If not, separately given libraries are one project's class path
     */
    public static List<ClassConflict> among(List<JarCopy> copies, Predicate<String> isNodes, boolean hasTeams) {
        if (copies.size() < 2) {
            return List.of();
        }
        var jars = new ArrayList<OpenJar>();
        try {
            try {
                for (var copy : copies) {
                    jars.add(new OpenJar(
                            copy, new JarFile(copy.file().toFile(), false, ZipFile.OPEN_READ, Runtime.version())));
                }
                return new ClassConflicts(jars, isNodes, hasTeams).compare(JarCopy.given(copies));
            } finally {
                for (var jar : jars) {
                    jar.file().close();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<ClassConflict> compare(List<JarCopy> given) throws IOException {
        var loaded = firstCopies(jars);
        for (var bundle : jars) {
            if (given.size() > 1
                    && given.contains(bundle.copy())
                    && (hasTeams
                            || !bundle.copy().libraries().isEmpty()
                            || !JarLayout.declared(bundle.file()).isEmpty())) {
                new TreeMap<>(firstCopies(withLibraries(bundle)))
                        .forEach((file, own) -> compare(file, loaded.getOrDefault(file, own), own, bundle));
            }
        }
        var conflicts = new ArrayList<ClassConflict>();
        found.forEach((pair, names) -> {
            if (!isCovered(pair)) {
                conflicts.add(conflict(pair, names));
            }
        });
        // Differing copies say more, and have the same remedy.
        if (conflicts.stream().noneMatch(ClassConflict::concernsWords)) {
            for (var jar : jars) {
                for (var type : ReorderedRecords.in(jar, loaded::get)) {
                    conflicts.add(new ClassConflict(
                            nameWithBundle(Objects.requireNonNull(loaded.get(type + CLASS))),
                            "the vocabulary that " + nameWithBundle(jar) + " was compiled against",
                            List.of(type.replace('/', '.')),
                            null));
                }
            }
        }
        return conflicts;
    }

    private List<OpenJar> withLibraries(OpenJar bundle) {
        var all = new ArrayList<>(List.of(bundle));
        for (var hash : bundle.copy().libraries()) {
            jars.stream().filter(jar -> jar.copy().hash().equals(hash)).forEach(all::add);
        }
        return all;
    }

    private Map<String, OpenJar> firstCopies(List<OpenJar> classPath) {
        var first = new HashMap<String, OpenJar>();
        for (var jar : classPath) {
            jar.file()
                    .versionedStream()
                    .map(JarEntry::getName)
                    .filter(this::isCompared)
                    .forEach(file -> first.putIfAbsent(file, jar));
        }
        return first;
    }

    private boolean isCompared(String file) {
        return file.endsWith(CLASS)
                ? !file.endsWith("module-info.class") && !file.startsWith("META-INF/")
                : hasTeams && NODE_TEMPLATE.matcher(file).matches();
    }

    private void compare(String file, OpenJar used, OpenJar hidden, OpenJar bundle) {
        if (used.hasSame(file, hidden) || isNodes.test(file)) {
            return;
        }
        var type = file.endsWith(CLASS) ? file.substring(0, file.length() - CLASS.length()) : null;
        // Two versions of a large library differ in thousands of classes.
        if (found.getOrDefault(new Pair(used, hidden, bundle, Difference.CODE), List.of())
                                .size()
                        > MAX_NAMES
                && (type == null || !(vocabulary.isData(type) || vocabulary.isGenerated(type)))) {
            return;
        }
        var difference = type == null ? Difference.CODE : difference(type, used, hidden);
        if (difference != Difference.NONE) {
            var names = found.computeIfAbsent(new Pair(used, hidden, bundle, difference), _ -> new ArrayList<>());
            // An author looks for the record, not for what was generated from it.
            names.add(
                    type != null && vocabulary.isData(type) ? 0 : names.size(),
                    type == null ? file : type.replace('/', '.'));
        }
    }

    private Difference difference(String type, OpenJar usedJar, OpenJar hiddenJar) {
        try {
            return usedJar.find(type)
                    .flatMap(used -> hiddenJar.find(type).map(hidden -> difference(type, used, hidden)))
                    .orElse(Difference.CODE);
        } catch (IllegalArgumentException | IllegalStateException unreadable) {
            return Difference.CODE;
        }
    }

    private Difference difference(String type, ClassCopy used, ClassCopy hidden) {
        if (vocabulary.isGenerated(type)) {
            // Its code follows from the records, but each version of Kontor may write it differently.
            if (!used.hasMembersOf(hidden)) {
                return Difference.WORDS;
            }
            return hidden.hasMembersOf(used) ? Difference.NONE : Difference.CODE;
        }
        if (vocabulary.isData(type) && !(used.hasDataOf(hidden) && used.hasMembersOf(hidden))) {
            return Difference.WORDS;
        }
        // Libraries share packages, whose annotations matter to no rule unless they are Kontor's.
        if (type.endsWith("/package-info") && !namesKontor(used) && !namesKontor(hidden)) {
            return Difference.NONE;
        }
        return used.isLike(hidden) ? Difference.NONE : Difference.CODE;
    }

    private static boolean namesKontor(ClassCopy copy) {
        return copy.mentions().anyMatch(name -> name.startsWith("kontor/sdk/"));
    }

    private boolean isCovered(Pair pair) {
        return pair.difference() == Difference.CODE
                && found.containsKey(new Pair(pair.used(), pair.hidden(), pair.bundle(), Difference.WORDS));
    }

    private ClassConflict conflict(Pair pair, List<String> names) {
        var shown = new ArrayList<>(names.subList(0, Math.min(names.size(), MAX_NAMES)));
        if (names.size() > MAX_NAMES) {
            shown.add("and others");
        }
        return new ClassConflict(
                nameWithBundle(pair.used()),
                name(pair.hidden(), pair.bundle()),
                List.copyOf(shown),
                pair.difference() == Difference.WORDS
                        ? null
                        : pair.hidden().copy().name());
    }

    private String nameWithBundle(OpenJar library) {
        return name(
                library,
                jars.stream()
                        .filter(jar ->
                                jar.copy().libraries().contains(library.copy().hash()))
                        .findFirst()
                        .orElse(library));
    }

    private static String name(OpenJar jar, OpenJar bundle) {
        return jar.copy().name()
                + (jar.equals(bundle) ? "" : " in " + bundle.copy().name());
    }
}
