package kontor.node.cli;

import kontor.node.move.CopiedParts;

/**
 * A backup that has been written, and may be incomplete.
 *
 * @param line says where it is, as text or as JSON
 */
record MadeBackup(String line, CopiedParts parts) {}
