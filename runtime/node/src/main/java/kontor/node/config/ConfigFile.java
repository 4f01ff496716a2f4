package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.files.FileLookup;
import kontor.node.text.SavedText;
import kontor.node.text.TextInput;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** A configuration file with its includes, each read as {@link SavedText}. */
final class ConfigFile {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{\\??\\s*\"?([^}\"]+?)\"?\\s*}");
    private static final List<String> ENDINGS = List.of(".conf", ".json", ".properties");

    private final Set<String> references = new HashSet<>();
    /** The files currently being read, to detect an include cycle. */
    private final Set<Path> open = new HashSet<>();

    private final List<String> remarks = new ArrayList<>();
    private final Config config;
    private final String description;

    /** Reads a file. Refused with KON-1001 if it is missing, or KON-1230 if its encoding cannot be detected. */
    ConfigFile(Path file) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "there is no readable configuration file " + file.toAbsolutePath());
        }
        config = parsed(file);
        description = file + encoding(file);
    }

    private static String encoding(Path file) {
        try {
            var encoding = TextInput.of(file, null).encoding();
            return encoding.charset().equals(StandardCharsets.UTF_8) ? "" : ", read as " + encoding.name();
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the file's name, and its encoding unless that is UTF-8. */
    String description() {
        return description;
    }

    /** Returns the file's content, not yet resolved. */
    Config config() {
        return config;
    }

    /** Returns whether any value in the files refers to this path, as in <code>${folder}</code>. */
    boolean refersTo(String path) {
        return references.stream().anyMatch(one -> one.equals(path) || one.startsWith(path + "."));
    }

    /** Returns warnings about missing includes, which count as empty even if the name is misspelt. */
    List<String> remarks() {
        return remarks;
    }

    private void missing(Path file) {
        remarks.add("the configuration includes " + file.toAbsolutePath().normalize()
                + ", which is missing or empty; include required(...) refuses that");
    }

    private Config parsed(Path file) {
        var place = file.toAbsolutePath().normalize();
        if (!open.add(place)) {
            throw new ConfigException.Generic(file + " includes itself");
        }
        try {
            var text = SavedText.of(file);
            REFERENCE.matcher(text).results().forEach(found -> references.add(found.group(1)));
            return ConfigFactory.parseString(
                    text,
                    ConfigParseOptions.defaults()
                            .setSyntaxFromFilename(file.getFileName().toString())
                            .setOriginDescription(file.toString())
                            .setIncluder(new Includes(place.getParent(), null)));
        } catch (IOException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "the configuration file " + file + " cannot be read: " + e, e);
        } finally {
            open.remove(place);
        }
    }

    /** Resolves an include next to the including file, with or without its extension, or else on the class path. */
    private final class Includes implements ConfigIncluder, ConfigIncluderFile {
        private final @Nullable Path folder;
        private final @Nullable ConfigIncluder others;

        Includes(@Nullable Path folder, @Nullable ConfigIncluder others) {
            this.folder = folder;
            this.others = others;
        }

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return new Includes(folder, others == null ? fallback : others.withFallback(fallback));
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String what) {
            var named = folder == null ? Path.of(what) : folder.resolve(what);
            var found = files(named);
            if (!found.isEmpty()) {
                return found.stream()
                        .map(ConfigFile.this::parsed)
                        .reduce(Config::withFallback)
                        .orElseThrow()
                        .root();
            }
            var elsewhere = others == null ? ConfigFactory.empty().root() : others.include(context, what);
            if (elsewhere.isEmpty()) {
                missing(named);
            }
            return elsewhere;
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File what) {
            if (isFile(what.toPath())) {
                return parsed(what.toPath()).root();
            }
            if (context.parseOptions().getAllowMissing()) {
                missing(what.toPath());
                return ConfigFactory.empty().root();
            }
            throw new ConfigException.Generic("the included file " + what.getAbsolutePath() + " is not there");
        }

        private static List<Path> files(Path named) {
            return isFile(named)
                    ? List.of(named)
                    : ENDINGS.stream()
                            .map(ending -> named.resolveSibling(named.getFileName() + ending))
                            .filter(Includes::isFile)
                            .toList();
        }

        // A file that cannot be looked at is not missing: the node would start without its settings.
        private static boolean isFile(Path file) {
            try {
                return FileLookup.exists(file) && !Files.isDirectory(file);
            } catch (IOException e) {
                throw new ConfigException.Generic("the included file " + file + " cannot be read: " + e, e);
            }
        }
    }
}
