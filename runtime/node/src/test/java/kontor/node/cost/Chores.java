package kontor.node.cost;

/** What becomes of statements that a node also sends without any request, such as the renewal of its lease. */
enum Chores {
    /** For requests so short that many fall between two chores. A request that begins to send such a statement is then noticed. */
    COUNTED,
    LEFT_OUT
}
