package kontor.harness.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The operating system's counters for processes with all their children. Those that only Linux has are NaN elsewhere. */
public final class Usage {
    private static final double TICKS_A_SECOND = 100;
    // Places in /proc/PID/stat after the name: user and system time, then the same of children that have ended.
    private static final int FIRST_TIME = 11;
    private static final int TIMES = 4;
    // Places in the stat file of a block device.
    private static final int SECTORS_WRITTEN = 6;
    private static final int FLUSHES = 15;
    private static final int SECTOR = 512;

    private Usage() {}

    /** Processor time so far, in seconds. */
    public static double processorSeconds(List<ProcessHandle> roots) {
        return all(roots).stream().mapToDouble(Usage::processorSeconds).sum();
    }

    private static double processorSeconds(ProcessHandle process) {
        var stat = read(process, "stat");
        return stat.isEmpty()
                ? process.info()
                        .totalCpuDuration()
                        .map(time -> time.toNanos() / 1e9)
                        .orElse(0.0)
                : processorSeconds(stat);
    }

    /** Processor time so far of this process, without its children, in seconds. */
    public static double harnessSeconds() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(time -> time.toNanos() / 1e9)
                .orElse(Double.NaN);
    }

    /** Processor time so far of the commands that this process has run to their end, in seconds. */
    public static double endedCommandsSeconds() {
        var stat = read(ProcessHandle.current(), "stat");
        return stat.isEmpty() ? Double.NaN : seconds(stat, FIRST_TIME + TIMES / 2, TIMES / 2);
    }

    static double processorSeconds(String stat) {
        return seconds(stat, FIRST_TIME, TIMES);
    }

    /** The same without children, as for a thread. */
    static double ownSeconds(String stat) {
        return seconds(stat, FIRST_TIME, TIMES / 2);
    }

    private static double seconds(String stat, int first, int times) {
        // The name, in parentheses, may hold spaces and parentheses.
        var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Stream.of(fields)
                        .skip(first)
                        .limit(times)
                        .mapToLong(Long::parseLong)
                        .sum()
                / TICKS_A_SECOND;
    }

    /** Bytes of the page cache that were made dirty so far. A small write into a large page counts as all of it. */
    public static double bytesWritten(List<ProcessHandle> roots) {
        return sum(all(roots), "io", "write_bytes:");
    }

    /** Resident memory in MB. Pages that several of the processes share count once. */
    public static double residentMegabytes(List<ProcessHandle> roots) {
        var all = all(roots);
        return (all.size() == 1 ? sum(all, "status", "VmRSS:") : sum(all, "smaps_rollup", "Pss:")) / 1024;
    }

    /** Flushes so far that the disk of a folder has carried out, for any process. */
    public static double diskFlushes(Path folder) {
        return disk(folder, FLUSHES);
    }

    /** Bytes so far that the disk of a folder has written, for any process. */
    public static double diskBytes(Path folder) {
        return disk(folder, SECTORS_WRITTEN) * SECTOR;
    }

    private static double disk(Path folder, int field) {
        try {
            long device = (Long) Files.getAttribute(folder, "unix:dev");
            var number = ((device >> 8) & 0xfff) + ":" + ((device & 0xff) | ((device >> 12) & 0xfff00));
            var block = Path.of("/sys/dev/block", number).toRealPath();
            var disk = Files.exists(block.resolve("partition")) ? block.resolve("..") : block;
            var fields = Files.readString(disk.resolve("stat")).strip().split("\\s+", -1);
            // A disk without a write cache, and a volume on top of a disk, never count a flush.
            return fields.length > field && !fields[field].equals("0") ? Double.parseDouble(fields[field]) : Double.NaN;
        } catch (IOException | UnsupportedOperationException e) {
            return Double.NaN;
        }
    }

    private static double sum(List<ProcessHandle> processes, String file, String label) {
        return processes.stream()
                .flatMap(process -> read(process, file).lines())
                .filter(line -> line.startsWith(label))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")))
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    static List<ProcessHandle> all(List<ProcessHandle> roots) {
        return roots.stream()
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .toList();
    }

    private static String read(ProcessHandle process, String file) {
        return Folders.read(Path.of("/proc", Long.toString(process.pid()), file));
    }
}
