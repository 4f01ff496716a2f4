package kontor.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.lint.Escapes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The kernel can be read from the bottom up. Each list of exceptions is exact, so an exception that is gone must leave it. */
class ReadingOrderTest {
    private static final Path SOURCES = Path.of("src/main/java/kontor/kernel");
    private static final Path CLASSES = Path.of("target/classes/kontor/kernel");

    private static final Pattern IN_CLASS_FILE = Pattern.compile("kontor/kernel/((?:[a-z]+/)*[A-Z][A-Za-z0-9]*)");
    private static final Pattern IN_SOURCE = Pattern.compile("kontor\\.kernel\\.((?:[a-z]+\\.)*[A-Z]\\w*)");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*\\*.*?\\*/");

    /** The packages, lowest first, as the kernel's package-info lists them. The kernel's own package is below them all. */
    private static final Pattern LAYER = Pattern.compile("\\{@link kontor\\.kernel\\.([a-z]+)}");

    private static final Pattern PART = Pattern.compile("kontor\\.kernel\\.shard\\.([a-z]+)\\b");

    /** A message has its cause, and released methods of the cause and its trace take a message. */
    private static final String MESSAGE = "message.Cause message.Message message.TraceContext";

    /** A page has the host's choice of code, and the host reads the parent of a page. Both signatures are released. */
    private static final String PAGE = "run.RunHost shard.EachPage";

    /** The ports and the values that they store. Released signatures tie these together. */
    private static final String STORED = String.join(
            " ",
            // The parts of Store take and return its nested records.
            "port.Store port.ShardStore port.EntityStore port.Queries",
            // Store returns runs, a run has Gateway's operations, and Gateway returns Store's records.
            "run.RunRecord run.OperationRecord port.Gateway",
            // Store takes a sealed Write and returns a snapshot. Both hold Store's records, runs and envelopes.
            "port.Write entity.Stored shard.ShardRecord shard.ShardEvent shard.ShardSnapshot message.Envelope",
            // A constructor of ShardRecord counts the bytes of its events.
            "port.WriteSizes",
            // Events and envelopes hold the sealed FlowRow and GateSignal, and Gateway returns FlowFigures. All name a
            // gate.
            "flow.FlowRow flow.GateEntry flow.Pass flow.Notice flow.GateSignal flow.GateRequest flow.Stage",
            "flow.Superseded flow.FlowFigures flow.GateId flow.TransactionRow flow.TurnRow",
            // GateId takes the Model, which takes a run. Lineage and PersonalData take the Model that returns them.
            "model.Model model.Deployment model.Lineage personal.PersonalData");

    /**
     * Each file that names one of a higher package, and the files that it names. Nearly all are released types, which stay
     * in their packages: above all the stored values, which lie beside the code that makes them.
     */
    private static final String UPWARD = """
            model.AuthorsWhen > message.Message
            model.Json > message.Refusal
            model.Model > message.Message personal.PersonalData run.RunRecord
            model.ModelBuilder > flow.FlowControls run.EmbedRule run.WriteRule webhook.ForwardRule
            model.RuleBodies > flow.FlowControl flow.FlowControls message.Message
            model.RuleModel > flow.FlowControl message.Message
            model.SchemaFiller > message.Ids
            model.SenderFilter > message.Message
            message.Envelope > flow.GateSignal
            message.HttpWrite > entity.CommandTranslation entity.EntityCommand
            message.LogicalClock > port.Store
            flow.GateSignal > port.WriteSizes run.OperationRecord run.RunState run.StepRecord
            flow.Pass > run.RunRecord
            flow.Routes > run.RunRecord
            entity.DirectCreate > run.RunHost
            entity.EarlierEffect > port.Store run.RunHost
            entity.Entities > where.FilterTranslation where.Matching
            entity.EntityInput > run.RunHost
            entity.EntityMachine > port.Store run.RunHost shard.Incarnation
            entity.EntityWrites > port.WriteSizes run.RunHost
            entity.Stored > port.Write
            entity.Triggers > where.Matching
            entity.UniqueValues > port.Store where.Matching
            where.OpenWaits > port.Store
            where.Tally > port.Store
            where.WaitQueries > port.Store
            where.Wanted > port.Store
            personal.Erasure > run.StepKind run.StepRecord
            personal.RunPersons > run.StepKind run.StepRecord run.WaitKey
            webhook.ForwardRule > run.RunRecord
            port.Gateway > run.RunState
            port.Meters > run.RunState
            port.NodePause > run.RunState
            port.PageItems > run.RunRecord
            port.Queries > run.RunRecord run.RunState shard.EachState
            port.ShardStore > shard.ShardSnapshot
            port.Store > run.RunRecord run.RunState run.StepRecord
            port.Write > shard.ShardRecord
            port.WriteSizes > run.RunRecord run.StepRecord shard.ShardEvent shard.ShardRecord
            run.ReplayHost > shard.EachPage shard.ShardSnapshot
            run.replay.EachLevels > shard.EachPage
            run.OpenRun > shard.EachPage shard.ShardSnapshot
            run.RunHost > shard.EachPage shard.ShardSnapshot
            run.RivalBranches > shard.EachPage shard.ShardSnapshot
            run.step.FailedRows > shard.EachPage
            run.step.MessageRuns > shard.ShardSnapshot
            run.step.Senders > shard.ShardSnapshot
            run.step.StoppedBody > shard.EachPage shard.ShardSnapshot
            run.RunTrace > shard.EachPage
            """;

    /**
     * An envelope for the shard itself is received in the same record, in the middle of the decision that posts it. So the
     * outbox has to call back.
     */
    private static final String LOOPBACK = "shard.ShardMachine > shard.core.Outbox";

    private static final List<ClassModel> TYPES = new ArrayList<>();

    @BeforeAll
    static void read() throws IOException {
        for (var file : files(CLASSES, ".class")) {
            TYPES.add(ClassFile.of().parse(file));
        }
    }

    @Test
    void filesFormNoCircleButThoseThatReleasedSignaturesForce() {
        var uses = new HashMap<String, Set<String>>();
        for (var type : TYPES) {
            var used = uses.computeIfAbsent(fileOf(type.thisClass().asInternalName()), _ -> new HashSet<>());
            for (var entry : type.constantPool()) {
                if (entry instanceof Utf8Entry text) {
                    used.addAll(names(IN_CLASS_FILE, text.stringValue()));
                }
            }
        }

        assertThat(circles(uses)).containsExactlyInAnyOrder(words(MESSAGE), words(PAGE), words(STORED));
    }

    @Test
    void packagesUseOnlyLowerOnesButForTheNamedFiles() throws IOException {
        var layers = layers();
        var upward = new TreeSet<String>();
        for (var source : files(SOURCES, ".java")) {
            var file =
                    SOURCES.relativize(source).toString().replace(".java", "").replace('/', '.');
            assertThat(layers).as("the layers in package-info.java").contains(packageOf(file));
            names(IN_SOURCE, COMMENT.matcher(Files.readString(source)).replaceAll("")).stream()
                    .filter(used -> layers.indexOf(packageOf(used)) > layers.indexOf(packageOf(file)))
                    .forEach(used -> upward.add(file + " > " + used));
        }

        assertThat(upward)
                .containsExactlyInAnyOrderElementsOf(
                        UPWARD.lines().flatMap(ReadingOrderTest::edges).toList());
    }

    @Test
    void thePartsOfAShardUseOnlyEarlierOnes() throws IOException {
        var parts = PART.matcher(Files.readString(SOURCES.resolve("shard/package-info.java")))
                .results()
                .map(link -> link.group(1))
                .toList();

        assertThat(parts).hasSize(8);
        for (var part : parts) {
            for (var source : files(SOURCES.resolve("shard/" + part), ".java")) {
                assertThat(PART.matcher(Files.readString(source)).results().map(used -> used.group(1)))
                        .as("the parts that %s uses", source)
                        .isSubsetOf(parts.subList(0, parts.indexOf(part) + 1));
            }
        }
    }

    @Test
    void noObjectHandsItselfToItsPartsWhileItIsBuilt() {
        var handed = new TreeSet<String>();
        for (var type : TYPES) {
            var file = fileOf(type.thisClass().asInternalName());
            Escapes.from(type).stream()
                    .map(ReadingOrderTest::fileOf)
                    .filter(part -> !part.equals(file))
                    .forEach(part -> handed.add(file + " > " + part));
        }

        assertThat(handed).containsExactly(LOOPBACK);
    }

    private static List<String> layers() throws IOException {
        var listed = names(LAYER, Files.readString(SOURCES.resolve("package-info.java")));
        return Stream.concat(Stream.of(""), listed.stream()).toList();
    }

    private static Stream<String> edges(String line) {
        var sides = line.split(" > ", 2);
        return words(sides[1]).stream().map(used -> sides[0] + " > " + used);
    }

    /** Returns the sets of two or more files that all reach each other. */
    private static Set<Set<String>> circles(Map<String, Set<String>> uses) {
        var reached = uses.keySet().stream().collect(Collectors.toMap(file -> file, file -> reached(file, uses)));
        return reached.keySet().stream()
                .<Set<String>>map(file -> reached.get(file).stream()
                        .filter(other -> reached.getOrDefault(other, Set.of()).contains(file))
                        .collect(Collectors.toCollection(TreeSet::new)))
                .filter(circle -> circle.size() > 1)
                .collect(Collectors.toSet());
    }

    private static Set<String> reached(String from, Map<String, Set<String>> uses) {
        var reached = new HashSet<String>();
        var waiting = new ArrayDeque<>(List.of(from));
        while (!waiting.isEmpty()) {
            uses.getOrDefault(waiting.remove(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(waiting::add);
        }
        return reached;
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending) && !file.endsWith("package-info" + ending))
                    .toList();
        }
    }

    private static List<String> names(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(1).replace('/', '.'))
                .toList();
    }

    private static String fileOf(String internalName) {
        return names(IN_CLASS_FILE, internalName).getFirst();
    }

    private static String packageOf(String file) {
        // A subpackage belongs to the layer of its parent.
        return file.substring(0, Math.max(0, file.indexOf('.')));
    }

    private static Set<String> words(String text) {
        return new TreeSet<>(List.of(text.split(" ", -1)));
    }
}
