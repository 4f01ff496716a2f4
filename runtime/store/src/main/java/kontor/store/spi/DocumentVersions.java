package kontor.store.spi;

import static kontor.kernel.port.Futures.await;

import java.util.Optional;
import kontor.kernel.message.Wire;
import kontor.store.journal.PlainJournal;

/** The numbered versions of a document in a store's journal. Only one node can write each number. All calls block. */
public record DocumentVersions<T>(PlainJournal journal, String name, Class<T> type) {
    /** A value with its number, which begins at 1. */
    public record Version<T>(long number, T value) {}

    public DocumentVersions(PlainJournal journal, JournalName name, Class<T> type) {
        this(journal, name.text(), type);
    }

    /** Returns the newest value; empty if none was written, or all are deleted. */
    public Optional<T> value() {
        return newerThan(0).map(Version::value);
    }

    /** Returns the newest version if its number is above this one. */
    public Optional<Version<T>> newerThan(long number) {
        return Journals.newest(journal, name, number).map(entry -> new Version<>(entry.sequence(), valueOf(entry)));
    }

    /** Returns the version that a change has to follow. It has no value if none was written, or all are deleted. */
    public Version<Optional<T>> current() {
        // Read first: a version that is written in between must take the next number, and not be overwritten.
        long highest = highest();
        return Journals.newestFrom(journal, name, Math.max(1, highest))
                .map(entry -> new Version<>(entry.sequence(), Optional.of(valueOf(entry))))
                .orElseGet(() -> new Version<>(highest, Optional.empty()));
    }

    private T valueOf(PlainJournal.Entry entry) {
        return Wire.read(entry.payload().bytes(), type);
    }

    /** Returns the highest number that was ever written, or 0. */
    public long highest() {
        return await(journal.highest(name));
    }

    /** Writes a version, and returns false if its number is taken. */
    public boolean tryWrite(long number, T value) {
        return Journals.tryAppend(journal, name, number, Wire.write(value, type));
    }

    /** Writes a version. Refused with KON-3009 if its number is taken. */
    public void write(long number, T value) {
        Journals.append(journal, name, number, Wire.write(value, type));
    }

    /** Deletes the versions up to a number, which may be below 1. */
    public void deleteUpTo(long number) {
        if (number > 0) {
            await(journal.delete(name, number));
        }
    }
}
