package kontor.node.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipFile;
import kontor.kernel.release.Catalog;
import kontor.node.jars.JarCopy;

/** Tells whether releases may call {@code db.atomically}. It searches all their classes, because following the calls could miss one. */
final class TransactionUse {
    /** The method's name in a constant pool, after its tag and length. */
    private static final String NAME = "\1\0\12atomically";

    private final ReleaseLoader loader;
    private final Map<String, Boolean> byRelease = new HashMap<>();

    TransactionUse(ReleaseLoader loader) {
        this.loader = loader;
    }

    /** A release without jars is on a node's class path, and may do anything. */
    synchronized boolean isPossibleIn(Catalog catalog) {
        return catalog.releases().stream()
                .anyMatch(release -> release.jars().isEmpty()
                        || byRelease.computeIfAbsent(
                                release.id(), id -> loader.jars(id).stream().anyMatch(TransactionUse::isNamedIn)));
    }

    private static boolean isNamedIn(JarCopy copy) {
        try (var jar = new ZipFile(copy.file().toFile())) {
            for (var entry : Collections.list(jar.entries())) {
                if (entry.getName().endsWith(".class")) {
                    try (var in = jar.getInputStream(entry)) {
                        if (new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains(NAME)) {
                            return true;
                        }
                    }
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
