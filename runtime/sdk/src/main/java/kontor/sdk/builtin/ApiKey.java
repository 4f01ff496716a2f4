package kontor.sdk.builtin;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * A key to a business's API. Only its hash is stored; the key itself is shown once.
 *
 * @param id the id, which is also the first part of the key
 * @param account the account that owns the key
 * @param hash the SHA-256 of the key, in hexadecimal
 */
@Noun
public record ApiKey(String id, @Indexed String account, String hash) {}
