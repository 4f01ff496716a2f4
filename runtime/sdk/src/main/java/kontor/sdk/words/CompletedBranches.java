package kontor.sdk.words;

/** What becomes of the completed branches, or rows of an {@code each}, when their parent fails or is cancelled with undo. */
public enum CompletedBranches {
    /** Their effects stay, unless an {@code undo} of the parent reverses them. This is the default of {@code each}, and of edition 1. */
    KEEP,
    /** They execute their own {@code undo}s as part of the parent's compensation. */
    UNDO_WITH_PARENT
}
