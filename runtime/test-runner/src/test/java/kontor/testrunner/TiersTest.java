package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class TiersTest extends SampleRepository {
    private static final String FAILS_AT_A_LATE_SEED =
            "@Test @Tag(\"simulator\") void plays() { assert Boolean.getBoolean(\"kontor.seeds.sample\"); }";

    @Test
    void aSimulatorRunsInBothCommandsAndItsSampleDoesNotClearAFailureOfAllSeeds() throws Exception {
        compile("one", "ProtocolTest", FAILS_AT_A_LATE_SEED);

        assertThat(run("integration")).isEqualTo(1);
        assertThat(printed).contains("one (simulation)");
        assertThat(run("default")).isZero();
        assertThat(printed).contains("1 passed, 0 failed");
        assertThat(run("failed")).isEqualTo(1);
    }

    @Test
    void aFailureOfTheLongTierIsRepeatedWithItsTimeout() throws Exception {
        compile(
                "one",
                "SlowTest",
                "@Test void fails() { assert false : System.getProperty(\"kontor.test.timeout\"); }");

        assertThat(run("all", "-Dkontor.chaos=long")).isEqualTo(1);
        assertThat(run("failed")).isEqualTo(1);
        assertThat(printed).contains("AssertionError: 2h");
    }

    @Test
    void timesAreNotSavedBetweenTwoPartitions() throws Exception {
        compile("one", "FirstTest", PASSES);

        assertThat(run("default", "-Dkontor.test.partition=1/2")).isZero();
        assertThat(run("default", "-Dkontor.test.save-times")).isEqualTo(2);
        assertThat(printed).startsWith("The partition 2/2 has not run here");

        assertThat(run("default", "-Dkontor.test.partition=2/2")).isZero();
        write(Times.SAVED, "");
        assertThat(run("default", "-Dkontor.test.save-times")).isZero();
    }

    @Test
    void theLongestClassesAndModulesStartFirstUnlessAClassHasAnOrder() throws Exception {
        compile("one", "ShortTest", PASSES);
        compile("two", "@Order(Integer.MAX_VALUE)", "ALastTest", PASSES);
        compile("two", "BMiddleTest", PASSES);
        compile("two", "CNewTest", PASSES);
        compile("two", "DLongTest", PASSES);
        write(Times.SAVED, """
                5 - - one sample.ShortTest
                900 - - two sample.ALastTest
                9 - - two sample.BMiddleTest
                99 - - two sample.DLongTest
                """);

        assertThat(run("default", "-Dkontor.test.slots=1")).isZero();
        assertThat(printed.substring(0, printed.indexOf("Time by module")))
                .containsSubsequence("DLongTest", "CNewTest", "BMiddleTest", "ALastTest", "ShortTest");
    }

    @Test
    void savingTakesOnlyTheTimesOfWholeClassesThatPassedAndDropsRemovedClasses() throws Exception {
        compile("one", "GoodTest", PASSES);
        compile("one", "BadTest", "@Test void fails() { assert false; }");
        var table = write(
                Times.SAVED, "700 - 800 one sample.GoodTest\n7 - - one sample.BadTest\n1 - - one sample.GoneTest");

        assertThat(run("all", "-Dtest=GoodTest")).isZero();
        assertThat(run("default", "-Dkontor.test.save-times")).isEqualTo(2);
        assertThat(printed).startsWith("This checkout has no new times to save");

        assertThat(run("default")).isEqualTo(1);
        assertThat(table).content().startsWith("700 - 800");
        assertThat(run("default", "-Dkontor.test.save-times")).isZero();
        assertThat(Files.readAllLines(table))
                .filteredOn(line -> !line.startsWith("#"))
                .map(line -> line.strip().replaceAll(" +", " "))
                .satisfiesExactly(
                        bad -> assertThat(bad).isEqualTo("7 - - one sample.BadTest"),
                        good -> assertThat(good).matches("\\d\\d? - 800 one sample.GoodTest"));
    }
}
