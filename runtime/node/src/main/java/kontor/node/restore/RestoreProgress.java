package kontor.node.restore;

/** Shows an operator how far a restore has got. A text may contain any character of a file's name. */
public interface RestoreProgress {
    /** Shows a line that the next one replaces. */
    void update(String text);

    /** Shows a line that stays. */
    void done(String text);

    /** Removes the line of the last update. */
    void clear();
}
