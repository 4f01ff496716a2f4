package kontor.harness.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kontor.harness.system.ThreadTimes.Used;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ThreadTimesTest {
    @Test
    void theBusiestThreadOfARoundIsNeitherACompilerNorInAPool() {
        var before = new ThreadTimes(Map.of("1", new Used("main", 50), "2", new Used("C2 CompilerThre", 10)));
        var after = new ThreadTimes(Map.of(
                "1", new Used("main", 51),
                "2", new Used("C2 CompilerThre", 19),
                "3", new Used("ForkJoinPool-1-", 8),
                "4", new Used("kontor-store-wr", 3)));

        var round = after.since(before);

        assertThat(round.busiest()).contains(new Used("kontor-store-wr", 3));
        assertThat(round.compilerSeconds()).isEqualTo(9);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCompilersOfThisJvmAreFound() {
        assertThat(ThreadTimes.of(List.of(ProcessHandle.current())).compilerSeconds())
                .isPositive();
    }
}
