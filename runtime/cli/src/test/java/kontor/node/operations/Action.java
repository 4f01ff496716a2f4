package kontor.node.operations;

/** What an operator or a customer does next. */
enum Action {
    /** Uploads a file and enters a person. */
    ENTER,
    ERASE,
    /** Waits for the continuous backup, or writes an archive. */
    BACK_UP,
    /** Dumps the database, or copies the data folder during a restart. */
    COPY,
    /** Starts the last copy with production's configuration, resumes it, erases everyone in it, and backs it up. */
    USE_COPY,
    RESTART,
    /** Deletes everything in the backup destination under the running node. */
    EMPTY_DESTINATION,
    /** Loses the store and its files, and restores the newest backup. */
    RESTORE,
    /** Moves between the embedded store and PostgreSQL. */
    MOVE,
    /** Promotes a standby that lacks the last person, who is then entered again. */
    PROMOTE,
    /** Pauses a rule and sends it a message, or resumes it. */
    PAUSE_OR_RESUME,
    /** Cancels the sleeping runs with a job. */
    JOB,
    /** Purges a member with their history. */
    PURGE
}
