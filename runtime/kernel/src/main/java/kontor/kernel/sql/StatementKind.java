package kontor.kernel.sql;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The effect of a statement on its transaction, as far as its first words show it. This only makes mistakes fail early:
 * {@link KeyedTransaction} notices a procedure that commits, too.
 */
enum StatementKind {
    ENDS_TRANSACTION("commit\\b|rollback\\b(?!.*\\bto\\b|\\s+tran\\w*\\s+\\w)|abort\\b|start\\s+transaction\\b"
            + "|set\\s+autocommit\\b"),
    CHANGES_SESSION("set\\b(?!\\s+(local|transaction|constraints)\\b)|use\\b|alter\\s+session\\b"),
    DEFINES("(create|drop)\\b(?!\\s+temporary\\b)|(alter|truncate|rename|grant|revoke|comment)\\b"),
    WRITES("(insert|update|delete|merge|replace|upsert)\\b"),
    READS("(select|values|show|explain)\\b"),
    UNKNOWN("");

    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile("'[^']*+'|\"[^\"]*+\"|`[^`]*+`|--[^\\n]*+|/\\*.*?\\*/|(\\$\\w*+\\$).*?\\1", Pattern.DOTALL);

    /** The statements inside such a definition are not executed now. */
    private static final Pattern ROUTINE =
            Pattern.compile("\\s*+create\\b[^(;]*\\b(trigger|procedure|function|package)\\b", Pattern.CASE_INSENSITIVE);

    private final Pattern beginning;

    StatementKind(String beginning) {
        this.beginning = Pattern.compile(beginning, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /** Returns the kinds of the statements in a text. */
    static List<StatementKind> in(String sql) {
        var bare = LITERAL_OR_COMMENT.matcher(sql).replaceAll(" ");
        return ROUTINE.matcher(bare).lookingAt()
                ? List.of(DEFINES)
                : Stream.of(bare.split(";", -1))
                        .map(String::strip)
                        .filter(statement -> !statement.isEmpty())
                        .map(StatementKind::of)
                        .toList();
    }

    private static StatementKind of(String statement) {
        return Stream.of(values())
                .filter(kind -> kind.beginning.matcher(statement).lookingAt())
                .findFirst()
                .orElseThrow();
    }
}
