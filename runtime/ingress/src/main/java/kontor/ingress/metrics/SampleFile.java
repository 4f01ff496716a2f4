package kontor.ingress.metrics;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import kontor.files.AtomicFiles;
import kontor.ingress.metrics.Sampler.Sample;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the last hour's samples in a text file, one per line, so that they survive a restart. Samples are appended,
 * and the file is rewritten when it holds two hours. It is best effort: a failed read or write is logged and skipped.
 */
final class SampleFile {
    private static final Logger LOG = LoggerFactory.getLogger(SampleFile.class);
    private static final String HEADER = "kontor-figures 1 time " + String.join(" ", Sampler.SERIES);
    private static final int MAX_LINES = 2 * Sampler.MAX_SAMPLES;
    private static final long MAX_BYTES = 1L << 20;

    private final Path folder;
    private final Path file;
    // Starts at the limit to force a rewrite, because an existing file may end in a torn line.
    private int lines = MAX_LINES;
    private boolean failing;

    SampleFile(Path folder, String name) {
        this.folder = folder;
        this.file = folder.resolve(name);
    }

    /** Returns the samples, oldest first; none if the file does not exist. */
    List<Sample> read() {
        try {
            Files.createDirectories(folder);
            if (Files.notExists(file)) {
                return List.of();
            }
            if (Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES) {
                // Latin-1 can decode any bytes.
                return parse(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            LOG.warn("{} holds no metrics of the last hour and is ignored", file);
        } catch (IOException e) {
            LOG.warn("the metrics of the last hour cannot be read; starting without them: {}", e.toString());
        }
        return List.of();
    }

    private List<Sample> parse(String text) {
        // Any text after the last line break is a torn line.
        var found = text.split("\n", -1);
        if (found.length < 2 || !found[0].equals(HEADER)) {
            LOG.warn("{} holds no metrics in a known format; starting without them", file);
            return List.of();
        }
        var samples = new ArrayList<Sample>();
        for (int i = 1; i < found.length - 1; i++) {
            var sample = sample(found[i]);
            if (sample != null) {
                samples.add(sample);
            }
        }
        int lost = found.length - 2 - samples.size() + (found[found.length - 1].isEmpty() ? 0 : 1);
        if (lost > 0) {
            LOG.warn("damaged lines of {} are skipped: {}", file, lost);
        }
        return samples;
    }

    private static @Nullable Sample sample(String line) {
        var parts = line.split(" ", -1);
        if (parts.length != Sampler.SERIES.size() + 1) {
            return null;
        }
        try {
            var values = new ArrayList<Double>();
            for (int i = 1; i < parts.length; i++) {
                values.add(Double.valueOf(parts[i]));
            }
            return values.stream().allMatch(Double::isFinite) ? new Sample(Long.parseLong(parts[0]), values) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Appends the newest of these samples, or rewrites the file with all of them. */
    void save(List<Sample> samples) {
        try {
            if (lines >= MAX_LINES || Files.notExists(file)) {
                replace(samples);
            } else {
                Files.writeString(file, line(samples.getLast()), StandardOpenOption.APPEND);
                lines++;
            }
            failing = false;
        } catch (IOException e) {
            lines = MAX_LINES;
            if (!failing) {
                LOG.warn(
                        "the metrics of the last hour cannot be saved, and will be lost when the node stops: {}",
                        e.toString());
            }
            failing = true;
        }
    }

    private void replace(List<Sample> samples) throws IOException {
        var text = new StringBuilder(HEADER).append('\n');
        samples.forEach(sample -> text.append(line(sample)));
        AtomicFiles.replaceUnsynced(file, part -> Files.writeString(part, text));
        lines = samples.size();
    }

    private static String line(Sample sample) {
        var line = new StringBuilder().append(sample.time());
        sample.values().forEach(value -> line.append(' ').append(value));
        return line.append('\n').toString();
    }
}
