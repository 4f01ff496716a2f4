package kontor.kernel.model;

/**
 * One validation error.
 *
 * @param pointer a JSON pointer to the invalid value
 * @param detail the explanation: what was given and what is expected
 */
public record Problem(String pointer, String detail) {}
