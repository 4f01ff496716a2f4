package kontor.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kontor.testkit.simulation.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Drawn businesses find the faults that Kontor has had where two features meet, each as a breach of its own promise. */
@Tag("slow")
class PlantedFaultsTest {
    private static final String KERNEL = "../kernel/src/main/java/kontor/kernel/";

    /** Any change of the kernel gives a seed another history, and one in about twenty shows the rarest fault. */
    private static final int MOST_SEEDS = 200;

    @TempDir
    Path folder;

    enum Fault {
        REFUSAL_OF_A_SUBSCRIBER_IN_PLAIN_TEXT(
                Promise.THE_FORGOTTEN_LEAVE_NO_TRACE,
                1,
                "../node/src/main/java/kontor/node/webhook/SubscriptionConnector",
                "said -> quote(message, said)",
                "said -> said"),
        BATCH_THAT_ENDS_WITH_ONE_OF_ITS_PERSONS(
                Promise.FORGETTING_COSTS_OTHERS_NOTHING,
                32,
                KERNEL + "run/replay/PersonalSteps",
                "BatchSteps.canLineUpAgain(ticket)",
                "false"),
        TURN_RELEASED_FOR_A_RETRY(
                Promise.ORDER_HOLDS,
                57,
                KERNEL + "model/RuleModel",
                "options.inOrder() || flow.collect() != null",
                "options.inOrder()"),
        ASKER_THAT_KEEPS_ITS_PERMIT(
                Promise.NOBODY_STALLS_ON_ITS_ASKER,
                2,
                KERNEL + "shard/gates/Passes",
                "Askers.isInTheWay(pass, context.model())",
                "false");

        final Promise promise;

        /** Where the search begins. It only saves time: the other seeds are tried if need be. */
        final int firstSeed;

        final String file;
        final String right;
        final String wrong;

        Fault(Promise promise, int firstSeed, String file, String right, String wrong) {
            this.promise = promise;
            this.firstSeed = firstSeed;
            this.file = file;
            this.right = right;
            this.wrong = wrong;
        }
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void isFound(Fault fault) throws Exception {
        new PlantedBug(Path.of(fault.file + ".java"), fault.right, fault.wrong).plant(folder, loader -> {
            var search = loader.loadClass(getClass().getName()).getDeclaredMethod("search", String.class, List.class);
            search.setAccessible(true);

            assertThat((String) search.invoke(null, fault.name(), Club.jars()))
                    .startsWith("seed ")
                    .satisfies(found -> System.err.println(fault + ": " + found));
        });
    }

    /** Runs among the faulty classes, so it takes and returns only types of the JDK. */
    static String search(String name, List<Path> jars) throws IOException {
        var fault = Fault.valueOf(name);
        var simulator = new Simulator(jars);
        for (int i = 0; i < MOST_SEEDS; i++) {
            var report = simulator.play((fault.firstSeed + i) % MOST_SEEDS);
            for (var broken : report.broken()) {
                if (broken.promise() == fault.promise) {
                    return "seed " + report.seed() + " breaks " + broken;
                }
            }
        }
        return "no seed breaks " + fault.promise;
    }
}
