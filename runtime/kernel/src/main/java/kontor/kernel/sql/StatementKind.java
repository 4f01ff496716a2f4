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
            + "|set\\b[^=]*\\bautocommit\\b|prepare\\s+transaction\\b|xa\\b"),
    CHANGES_SESSION(
            "set\\b(?!\\s+(local|transaction|constraints)\\b)|use\\b|alter\\s+session\\b|attach\\b|pragma\\b.*[=(]"),
    DEFINES("(create|drop)\\b(?!(\\s+or\\s+replace)?\\s+temporary\\b)|(alter|truncate|rename|grant|revoke|comment)\\b"),
    WRITES("(insert|update|delete|merge|replace|upsert)\\b"),
    READS("(select|values|show|explain)\\b"),
    UNKNOWN("");

    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile("'[^']*+'|\"[^\"]*+\"|`[^`]*+`|--[^\\n]*+|/\\*.*?\\*/|(\\$\\w*+\\$).*?\\1", Pattern.DOTALL);

    /** The statements inside such a definition are not executed now. */
    private static final Pattern ROUTINE =
            Pattern.compile("\\s*+create\\b[^(;]*\\b(trigger|procedure|function|package)\\b", Pattern.CASE_INSENSITIVE);

    /** Elsewhere this word ends a block. */
    private static final Pattern END = Pattern.compile("(?i)end\\b");

    private static final Pattern ENDS_IN_MYSQL = Pattern.compile(
            "(?is)(un)?lock\\s+(tables?|instance)\\b|begin(\\s+work)?$|flush\\b|reset\\b|set\\s+password\\b|(un)?install\\b"
                    + "|(analyze|check|optimize|repair)\\s+(\\w+\\s+)?tables?\\b|(cache|load)\\s+index\\b"
                    + "|set\\b.*,\\s*(@@|session\\s+|@@session\\.)?autocommit\\b|(begin|if|case|while|else\\w*)\\b.*\\bcommit\\b");

    /** MySQL executes what is inside these comments and literals. */
    private static final Pattern HIDDEN_IN_MYSQL = Pattern.compile(
            "(?is)/\\*M?!\\d*+(.*?)\\*/|\\A\\s*+(?:execute\\s+immediate|prepare\\s+\\w+\\s+from)\\s*+'([^']*+)'");

    private final Pattern beginning;

    StatementKind(String beginning) {
        this.beginning = Pattern.compile(beginning, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /** Returns the kinds of the statements in a text. */
    static List<StatementKind> in(String sql, Dialect dialect) {
        var shown = dialect == Dialect.MYSQL ? HIDDEN_IN_MYSQL.matcher(sql).replaceAll(" $1$2 ") : sql;
        var bare = LITERAL_OR_COMMENT.matcher(shown).replaceAll(" ");
        return ROUTINE.matcher(bare).lookingAt()
                ? List.of(DEFINES)
                : Stream.of(bare.split(";", -1))
                        .map(String::strip)
                        .filter(statement -> !statement.isEmpty())
                        .map(statement -> of(statement, dialect))
                        .toList();
    }

    private static StatementKind of(String statement, Dialect dialect) {
        var ends = switch (dialect) {
            case POSTGRESQL, SQLITE -> END.matcher(statement).lookingAt();
            case MYSQL -> ENDS_IN_MYSQL.matcher(statement).lookingAt();
            case H2, SQL_SERVER, ORACLE, OTHER -> false;
        };
        if (ends) {
            return ENDS_TRANSACTION;
        }
        return Stream.of(values())
                .filter(kind -> kind.beginning.matcher(statement).lookingAt())
                .findFirst()
                .orElseThrow();
    }
}
