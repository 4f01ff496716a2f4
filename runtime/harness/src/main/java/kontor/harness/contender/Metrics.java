package kontor.harness.contender;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.harness.load.Http;

/** Metrics in Prometheus' text format. */
public record Metrics(String text) {
    /** The metrics of these servers together. */
    static Metrics of(List<Http> servers) {
        return new Metrics(servers.stream().map(http -> http.text("/metrics")).collect(Collectors.joining("\n")));
    }

    /** The sum of a metric's series whose labels contain all these texts; NaN if there is none. */
    public double sum(String name, String... labels) {
        return text.lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .filter(line -> Stream.of(labels).allMatch(line::contains))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    /** The same for a counter, which may appear only with its first increment. */
    public long count(String name, String... labels) {
        double sum = sum(name, labels);
        return Double.isNaN(sum) ? 0 : Math.round(sum);
    }
}
