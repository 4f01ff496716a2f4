package kontor.kernel.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DataScanTest {
    @Test
    void aTemplateIsLookedUpOnceUntilManyOtherNamesHaveDisplacedIt() {
        var asked = new ArrayList<String>();
        var scan = new BusinessCode(List.of(), List.of(), _ -> null, file -> {
                    asked.add(file);
                    return null;
                })
                .model()
                .analysis();

        assertThat(scan.template("a.txt")).isNull();
        assertThat(scan.template("a.txt")).isNull();
        IntStream.range(0, 5_000)
                .forEach(i -> assertThat(scan.template(i + ".txt")).isNull());
        assertThat(scan.template("a.txt")).isNull();

        assertThat(asked).filteredOn("templates/a.txt"::equals).hasSize(2);
    }
}
