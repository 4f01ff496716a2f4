package kontor.kernel.guard;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The ways in which code reaches the world outside, with the methods of the JDK and of well-known clients for each. */
public enum Reach {
    JDBC("uses JDBC", true, "api.sql(...).transaction(...) or step(...)"),
    SOCKET("uses the network", true, "step(...)"),
    HTTP("uses an HTTP client", true, "step(...), or write api.fetch(...)"),
    PROCESS("starts a process", true, "step(...)"),
    FILE_WRITE("may write a file", true, "step(...)"),
    FILE_READ("reads a file", false, "step(...), or pack the file into the jar as a resource"),
    ENVIRONMENT("reads the environment", false, "step(...), or write setting(...) or secret(...)"),
    PROPERTY("uses a system property", false, "step(...), or write setting(...)");

    private static final String WITH_FILE = "\\(Ljava/(io/File|nio/file/Path);.*";
    private static final String WITH_NAME = "\\(Ljava/(lang/String|io/File);.*";
    private static final Pattern FILE_PARAMETER = Pattern.compile("\\(.*Ljava/(io/File|nio/file/Path);.*\\).*");
    private static final Pattern WRITING =
            Pattern.compile("(?i).*(write|save|store|copy|delete|move|touch|append|mkdir|sink|export).*");

    /** The JDK's methods by their class. The first one that matches counts. */
    private static final Map<String, List<Methods>> JDK = new HashMap<>();

    /** The methods of libraries whose way to the JDK is too long to follow, by the beginning of their class's name. */
    private static final List<Methods> CLIENTS = List.of(
            client(HTTP, "okhttp3/", "Call\\.(execute|enqueue)|OkHttpClient\\.newWebSocket"),
            client(HTTP, "kotlin/io/", "TextStreamsKt\\.readBytes"),
            client(HTTP, "retrofit2/", "Call\\.(execute|enqueue)"),
            client(HTTP, "org/apache/http/", ".*(Http(Async)?Client|fluent/(Request|Executor))\\.execute"),
            client(HTTP, "org/apache/hc/", ".*(Http(Async)?Client|fluent/(Request|Executor))\\.execute(Open)?"),
            client(
                    HTTP,
                    "org/springframework/web/",
                    ".*Rest(Template|Operations)\\.(\\w+For\\w+|exchange|execute|put|delete)"),
            client(HTTP, "org/springframework/web/", ".*(Rest|Web)Client\\$\\w+\\.(retrieve|exchange\\w*)"),
            client(
                    HTTP,
                    "jakarta/ws/rs/client/",
                    "(Invocation.*|\\w*Invoker)\\.(get|post|put|delete|method|invoke|submit)"),
            client(
                    HTTP,
                    "com/stripe/",
                    "(model/.*|service/.*Service)\\.(create|retrieve|update|list|delete|cancel|capture|confirm)"),
            client(HTTP, "org/jsoup/", "Connection\\.(get|post|execute)"),
            client(
                    HTTP,
                    "software/amazon/awssdk/services/",
                    "\\w+/\\w+Client\\.(?!builder|create\\b|close|service|utilities|waiter)\\w+"),
            client(
                    JDBC,
                    "org/springframework/jdbc/core/",
                    ".*Jdbc(Template|Operations)\\.(query\\w*|update|batchUpdate|execute|call)"),
            client(
                    JDBC,
                    "org/springframework/jdbc/core/",
                    "simple/(JdbcClient\\$\\w+|SimpleJdbc\\w+)\\.(query|update|execute\\w*)"),
            client(
                    JDBC,
                    "org/jooq/",
                    "(DSLContext|\\w*Query|(Select|Insert|Update|Delete|Merge)\\w*)\\.(execute|fetch|transaction)\\w*"),
            client(JDBC, "org/jdbi/v3/core/", "Jdbi\\.(open|(with|use)(Handle|Extension)|(in|use)Transaction)"),
            client(
                    JDBC,
                    "jakarta/persistence/",
                    "EntityManager\\.(find|persist|merge|remove|flush)|\\w*Query\\.(get\\w*Result\\w*|executeUpdate)"),
            client(SOCKET, "redis/clients/jedis/", "(Unified)?Jedis(Pooled|Cluster)?\\.(?!close)\\w+"),
            client(SOCKET, "org/apache/kafka/clients/", ".*(Producer\\.send|Consumer\\.poll)"),
            client(SOCKET, "com/rabbitmq/client/", "ConnectionFactory\\.newConnection|Channel\\.basic\\w+"),
            client(
                    SOCKET,
                    "com/mongodb/client/",
                    "MongoCollection\\.(find|insert|update|replace|delete|count|aggregate|bulk)\\w*"),
            client(SOCKET, "jakarta/mail/", "Transport\\.send\\w*|(Transport|Store|Service)\\.connect"),
            client(SOCKET, "io/grpc/stub/", "ClientCalls\\.\\w+Call"));

    static {
        JDBC.in("java/sql/DriverManager java/sql/Driver javax/sql/DataSource", "(getConnection|connect)\\(.*");
        JDBC.in("java/sql/Statement java/sql/PreparedStatement java/sql/CallableStatement", "execute.*");
        JDBC.in("java/sql/Connection", "commit\\(.*");
        SOCKET.in(
                "java/net/Socket java/net/ServerSocket",
                "(<init>\\([^)]|connect\\(|bind\\(|accept\\(|get\\w+Stream).*");
        SOCKET.in("java/net/DatagramSocket java/net/MulticastSocket", "(send|receive)\\(.*");
        SOCKET.in("javax/net/SocketFactory javax/net/ssl/SSLSocketFactory", "createSocket\\(.*");
        SOCKET.in("javax/net/ssl/SSLSocket", "(connect\\(|startHandshake|get\\w+Stream).*");
        SOCKET.in(
                "java/nio/channels/SocketChannel java/nio/channels/ServerSocketChannel java/nio/channels/DatagramChannel"
                        + " java/nio/channels/AsynchronousSocketChannel",
                "(open|connect|send|write)\\(.*");
        SOCKET.in("javax/naming/directory/InitialDirContext javax/naming/ldap/InitialLdapContext", "<init>.*");
        SOCKET.in("java/rmi/Naming java/rmi/registry/Registry", "(lookup|bind|rebind)\\(.*");
        HTTP.in("java/net/http/HttpClient java/net/http/WebSocket$Builder", "(send|sendAsync|buildAsync)\\(.*");
        HTTP.in("java/net/URL", "(openStream|openConnection|getContent)\\(.*");
        HTTP.in(
                "java/net/HttpURLConnection javax/net/ssl/HttpsURLConnection",
                "(connect|getInputStream|getOutputStream|getResponseCode)\\(.*");
        PROCESS.in("java/lang/ProcessBuilder java/lang/Runtime", "(start|startPipeline|exec)\\(.*");
        FILE_WRITE.in(
                "java/nio/file/Files", "(write|new(OutputStream|BufferedWriter|ByteChannel)|create|delete|move|set).*");
        FILE_WRITE.in("java/nio/file/Files", "copy\\([^;]*;Ljava/nio/file/Path;.*");
        FILE_WRITE.in("java/nio/channels/FileChannel java/nio/channels/AsynchronousFileChannel", "open\\(.*");
        FILE_WRITE.in("java/io/File", "(delete|mkdir|create|renameTo|set).*");
        FILE_WRITE.in(
                "java/io/FileOutputStream java/io/FileWriter java/io/RandomAccessFile java/io/PrintWriter"
                        + " java/io/PrintStream java/util/Formatter",
                "<init>" + WITH_NAME);
        FILE_WRITE.in("java/util/logging/FileHandler", "<init>.*");
        FILE_WRITE.in("java/util/prefs/Preferences", "(put|remove|clear|flush).*");
        FILE_WRITE.in("javax/imageio/ImageIO", "write\\(.*Ljava/io/File;.*");
        FILE_WRITE.in("javax/xml/transform/stream/StreamResult", "<init>" + WITH_NAME);
        FILE_READ.in("java/nio/file/Files", ".*");
        FILE_READ.in("java/io/File", "(exists|is(File|Directory)|length|lastModified|list|can).*");
        FILE_READ.in(
                "java/io/FileInputStream java/io/FileReader java/util/zip/ZipFile java/util/jar/JarFile",
                "<init>" + WITH_NAME);
        FILE_READ.in(
                "java/util/Scanner javax/imageio/ImageIO javax/xml/parsers/DocumentBuilder",
                "(<init>|read|parse)" + WITH_FILE);
        ENVIRONMENT.in("java/lang/System", "getenv\\(.*");
        PROPERTY.in("java/lang/System", "(get|set|clear)Propert.*");
        PROPERTY.in("java/lang/Integer java/lang/Long java/lang/Boolean", "get(Integer|Long|Boolean)\\(.*");
    }

    private final String what;
    private final boolean hasEffect;
    private final String place;

    Reach(String what, boolean hasEffect, String place) {
        this.what = what;
        this.hasEffect = hasEffect;
        this.place = place;
    }

    private record Methods(Reach reach, String owner, Pattern pattern) {}

    private static Methods client(Reach reach, String start, String methods) {
        return new Methods(reach, start, Pattern.compile(Pattern.quote(start) + "(" + methods + ")"));
    }

    private void in(String owners, String signatures) {
        var pattern = Pattern.compile(signatures);
        for (var owner : owners.split(" ", -1)) {
            JDK.computeIfAbsent(owner, _ -> new ArrayList<>()).add(new Methods(this, owner, pattern));
        }
    }

    /** Classifies a call by the internal name of its class; returns null if it is not known to reach outside. */
    public static @Nullable Reach of(String owner, String name, String descriptor) {
        for (var methods : JDK.getOrDefault(owner, List.of())) {
            if (methods.pattern().matcher(name + descriptor).matches()) {
                return methods.reach();
            }
        }
        for (var methods : CLIENTS) {
            if (owner.startsWith(methods.owner())
                    && methods.pattern().matcher(owner + "." + name).matches()) {
                return methods.reach();
            }
        }
        return null;
    }

    /** Classifies a method of any library by its signature: it opens a connection, or is given a file. */
    public static @Nullable Reach bySignature(String name, String descriptor) {
        if (descriptor.endsWith(")Ljava/sql/Connection;")) {
            return JDBC;
        }
        if (name.equals("<init>") || !FILE_PARAMETER.matcher(descriptor).matches()) {
            return null;
        }
        return WRITING.matcher(name).matches() ? FILE_WRITE : FILE_READ;
    }

    /** Returns a call as its author would write it, such as {@code Files.delete} or {@code new Socket}. */
    public static String written(String owner, String name) {
        var type = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
        return name.equals("<init>") ? "new " + type : type + "." + name;
    }

    /** Whether such a call may change something outside the process, or be noticed there. */
    public boolean hasEffect() {
        return hasEffect;
    }

    public String what() {
        return what;
    }

    /** Where such a call belongs. */
    public String place() {
        return place;
    }
}
