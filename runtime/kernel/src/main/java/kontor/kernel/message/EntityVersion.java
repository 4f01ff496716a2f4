package kontor.kernel.message;

import org.jetbrains.annotations.ApiStatus;

/**
 * One event in the history of an entity.
 *
 * @param noun the first name of the entity's noun, which stays valid after a rename
 */
@ApiStatus.Internal
public record EntityVersion(String noun, String id, long version) {}
