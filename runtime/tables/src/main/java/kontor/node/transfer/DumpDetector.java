package kontor.node.transfer;

import static kontor.node.transfer.TextFormat.CSV;
import static kontor.node.transfer.TextFormat.MYSQL_BATCH;
import static kontor.node.transfer.TextFormat.MYSQL_OUTFILE;
import static kontor.node.transfer.TextFormat.MYSQL_WORKBENCH;
import static kontor.node.transfer.TextFormat.POSTGRES_CSV;
import static kontor.node.transfer.TextFormat.POSTGRES_TEXT;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.node.text.TextInput;
import kontor.node.transfer.DumpReader.Syntax;
import kontor.node.transfer.DumpSigns.Sign;
import kontor.node.transfer.NounFields.Field;
import org.jspecify.annotations.Nullable;

/** Finds out whether a database has written a file. A format is taken only where cells prove it; where they suggest it, the user decides. */
final class DumpDetector {
    private static final Finding ORDINARY = new Finding(CSV, "", null);

    private final TextInput text;
    private final char separator;
    private final Function<String, @Nullable Field> fields;
    private final Questions questions;
    private final DumpSigns plain;
    private final List<Note> notes = new ArrayList<>();

    /**
     * The format of a file.
     *
     * @param proof the cell that shows it; null if the user has named it
     */
    record Finding(
            TextFormat format, String nullText, @Nullable Sighting proof) {
        static Finding of(TextFormat format, @Nullable Sighting proof) {
            return new Finding(format, format.nullText(), proof);
        }

        boolean hasUsualNull() {
            return nullText.equals(format.nullText());
        }

        String option() {
            return "--format " + format.word() + (hasUsualNull() ? "" : " --null '" + nullText + "'");
        }

        String description() {
            return format.description() + (hasUsualNull() ? "" : " with " + nullText + " for null");
        }
    }

    DumpDetector(TextInput text, char separator, Function<String, @Nullable Field> fields, Questions questions)
            throws IOException {
        this.text = text;
        this.separator = separator;
        this.fields = fields;
        this.questions = questions;
        this.plain = signs(true, false);
    }

    private DumpSigns signs(boolean quotes, boolean escapes) throws IOException {
        return DumpSigns.of(text, new Syntax(separator, quotes, escapes), List.of(), fields);
    }

    Finding find() throws IOException {
        var mayEscape = !plain.isReadable()
                || plain.first(Sign.BACKSLASH, Sign.SLASH_N, Sign.TYPED_SLASH_N, Sign.TYPED_NULL) != null;
        var found = mayEscape ? withEscapes() : null;
        if (found != null) {
            return found;
        }
        if (plain.first(Sign.TYPED_SLASH_N, Sign.SLASH_N) instanceof Sighting cell) {
            return plain.has(Sign.TYPED_SLASH_N) ? csvWithSlashN(cell) : askedAboutSlashN(cell);
        }
        if (plain.first(Sign.TYPED_NULL) instanceof Sighting cell) {
            return Finding.of(MYSQL_WORKBENCH, cell);
        }
        if (plain.has(Sign.POSTGRES) && plain.isRegular() && !plain.hasCrlf() && separator != ';') {
            return Finding.of(POSTGRES_CSV, plain.first(Sign.POSTGRES));
        }
        noteDoubts();
        return ORDINARY;
    }

    private static Finding csvWithSlashN(@Nullable Sighting proof) {
        return new Finding(POSTGRES_CSV, "\\N", proof);
    }

    /** Returns null if the file has no backslash escapes, or nothing speaks for them. */
    private @Nullable Finding withEscapes() throws IOException {
        var enclosed = signs(true, true);
        var escaped = enclosed.isEnclosed() ? enclosed : signs(false, true);
        if (!escaped.isReadable()) {
            return null;
        }
        var format = escaped.isEnclosed() || separator != '\t' ? MYSQL_OUTFILE : POSTGRES_TEXT;
        if (escaped.first(Sign.TYPED_SLASH_N, Sign.SLASH_N) instanceof Sighting cell) {
            return withSlashN(escaped, format, cell);
        }
        if (escaped.first(Sign.TYPED_NULL) instanceof Sighting cell) {
            if (separator != '\t') {
                return null;
            }
            return hasQuotedCells()
                    ? asked(cell, Finding.of(MYSQL_BATCH, null), Finding.of(MYSQL_WORKBENCH, null))
                    : Finding.of(MYSQL_BATCH, cell);
        }
        return escaped.first(Sign.BACKSLASH) instanceof Sighting cell ? withBackslash(escaped, format, cell) : null;
    }

    private @Nullable Finding withSlashN(DumpSigns escaped, TextFormat format, Sighting cell) {
        if (escaped.isEnclosed()) {
            // One cell that needs its quotes makes a short file look enclosed, and MySQL escapes no letters
            // and encloses an empty text.
            var mayBeCsv = plain.isRegular() && escaped.first(Sign.LETTER_ESCAPE, Sign.BARE_EMPTY) != null;
            return mayBeCsv ? askedAboutSlashN(cell, Finding.of(format, null)) : Finding.of(format, cell);
        }
        if (separator == '\t' && !hasQuotedCells()) {
            return Finding.of(format, cell);
        }
        if (separator != '\t' && !escaped.has(Sign.BACKSLASH) && plain.isRegular()) {
            return null;
        }
        return plain.isRegular() || !escaped.isRegular()
                ? askedAboutSlashN(cell, Finding.of(format, null))
                : Finding.of(format, cell);
    }

    // Every backslash of the file could be an escape, as in C:\temp, and no null says that it is one.
    private @Nullable Finding withBackslash(DumpSigns escaped, TextFormat format, Sighting cell) {
        var isOutfile = escaped.isEnclosed() && !escaped.has(Sign.LETTER_ESCAPE);
        if (!escaped.isRegular() || (plain.isRegular() && separator != '\t' && !isOutfile)) {
            return null;
        }
        // Spreadsheets and Kontor end lines like this, and databases only if they are asked to.
        if (plain.isRegular() && plain.hasCrlf()) {
            note("backslashes are read as text, as in " + cell + "; if they are escapes, say --format "
                    + format.word());
            return null;
        }
        if (plain.isRegular() && plain.has(Sign.POSTGRES) && separator != '\t') {
            return null;
        }
        return format == POSTGRES_TEXT
                ? asked(cell, Finding.of(format, null), Finding.of(MYSQL_BATCH, null), Finding.of(MYSQL_OUTFILE, null))
                : asked(cell, Finding.of(format, null));
    }

    private boolean hasQuotedCells() {
        return plain.isRegular() && plain.first(Sign.QUOTED, Sign.QUOTED_EMPTY) != null;
    }

    // By default PostgreSQL's CSV has \N as a text like any other, and its nulls are the empty cells.
    private Finding askedAboutSlashN(Sighting cell, Finding... escaped) {
        var likely = new ArrayList<>(List.of(escaped));
        likely.add(csvWithSlashN(null));
        if (!plain.has(Sign.TYPED_SLASH_N)) {
            likely.add(plain.has(Sign.BARE_EMPTY) ? 0 : likely.size(), Finding.of(POSTGRES_CSV, null));
        }
        return asked(cell, likely.toArray(Finding[]::new));
    }

    private Finding asked(Sighting cell, Finding... likely) {
        var all = new ArrayList<>(List.of(likely));
        all.add(ORDINARY);
        var answers = all.stream().map(Finding::description).toList();
        return all.get(questions.choose(
                cell + " may be text, or a database's null or escape; the file may be " + String.join(" or ", answers),
                answers,
                "say " + all.stream().map(Finding::option).collect(Collectors.joining(" or "))));
    }

    private void noteDoubts() {
        if (plain.first(Sign.SPACES) instanceof Sighting cell) {
            var formats = separator == '\t'
                    ? Stream.of(POSTGRES_TEXT, MYSQL_BATCH, MYSQL_OUTFILE)
                    : Stream.of(POSTGRES_CSV, MYSQL_OUTFILE, MYSQL_WORKBENCH);
            note("the spaces around texts without quotes are removed, as in " + cell
                    + "; to keep them in a database's export, say "
                    + formats.map(one -> "--format " + one.word()).collect(Collectors.joining(" or ")));
        }
        if (plain.first(Sign.NULL) instanceof Sighting cell) {
            note(cell + " is read as text; if it stands for no value, say --format "
                    + (separator == '\t' ? MYSQL_BATCH : MYSQL_WORKBENCH).word());
        }
        if (plain.first(Sign.QUOTED_EMPTY) instanceof Sighting cell && !plain.isEnclosed()) {
            note("\"\" in line " + cell.line() + " clears its field; if it is an empty text, say --format "
                    + POSTGRES_CSV.word());
        }
    }

    private void note(String sentence) {
        notes.add(new Note(Note.Kind.FORMAT, null, sentence));
    }

    /** Returns what is doubtful about reading the file as an ordinary table. */
    List<Note> notes() {
        return notes;
    }
}
