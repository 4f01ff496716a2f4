package kontor.node.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Recognizes a workbook by its content, whatever its name. */
final class Workbooks {
    private static final String ZIP = "504b0304";
    private static final String COMPOUND = "d0cf11e0";

    private Workbooks() {}

    /**
     * Returns the table of a workbook, or null if the file is none.
     *
     * @param known tests whether a column name is recognized
     */
    static @Nullable Table table(Path file, ImportOptions options, Predicate<String> known, Questions questions)
            throws IOException {
        try (var in = Files.newInputStream(file)) {
            var start = HexFormat.of().formatHex(in.readNBytes(4));
            if (start.equals(ZIP) || start.equals(COMPOUND)) {
                throw new Unclear(file + " is a workbook; save it as CSV UTF-8 and import that file");
            }
        }
        if (options.sheet() != null) {
            throw new Unclear("--sheet applies only to a workbook, and " + file + " is none");
        }
        return null;
    }
}
