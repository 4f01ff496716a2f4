package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a package as a vocabulary. Its nouns become the words of a class {@code $}, which is generated in the same
 * package. That class extends the built-in vocabulary ({@code kontor.sdk.builtin.$}), so words such as {@code $.Daily}
 * and {@code $.Email.send} are always available.
 *
 * <pre>{@code
 * @Vocabulary
 * package com.acme.words;
 * }</pre>
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.PACKAGE)
public @interface Vocabulary {}
