package kontor.node.config;

import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import kontor.connectors.ai.AiSettings;
import kontor.kernel.model.Nearest;

/** Knows the environment variables that a node or its launcher reads, and detects probable misspellings. */
final class Variables {
    /** All variables except those of model providers, {@code fetch.credentials}, secrets and webhooks. */
    static final Set<String> KNOWN = Set.of(
            ("KONTOR_APP_VERSION KONTOR_AI_MODEL KONTOR_BUILD KONTOR_CASSANDRA_CA_FILE KONTOR_CASSANDRA_CONTACT_POINTS KONTOR_CASSANDRA_DATACENTER"
                            + " KONTOR_CASSANDRA_KEYSPACE KONTOR_CASSANDRA_PASSWORD KONTOR_CASSANDRA_PASSWORD_FILE"
                            + " KONTOR_CASSANDRA_REPLICATION KONTOR_CASSANDRA_TLS KONTOR_CASSANDRA_USER KONTOR_CLUSTER_BIND"
                            + " KONTOR_CLUSTER_HOST KONTOR_CLUSTER_INSECURE_NETWORK KONTOR_CLUSTER_PORT KONTOR_CLUSTER_SEEDS"
                            + " KONTOR_CLUSTER_SERVICE KONTOR_CLUSTER_SIZE KONTOR_CLUSTER_TLS_KEYSTORE"
                            + " KONTOR_CLUSTER_TLS_KEYSTORE_PASSWORD KONTOR_CLUSTER_TLS_KEYSTORE_PASSWORD_FILE"
                            + " KONTOR_CLUSTER_TLS_TRUSTSTORE KONTOR_CLUSTER_TLS_TRUSTSTORE_PASSWORD"
                            + " KONTOR_CLUSTER_TLS_TRUSTSTORE_PASSWORD_FILE KONTOR_CONF KONTOR_DATA KONTOR_ENV KONTOR_HOME"
                            + " KONTOR_HTTP_HOST KONTOR_HTTP_KEYS KONTOR_HTTP_PORT KONTOR_JAVA_17 KONTOR_JAVA_HOME KONTOR_JAVA_OPTS"
                            + " KONTOR_JWT_ACCOUNT_CLAIM KONTOR_JWT_AUDIENCE KONTOR_JWT_CLOCK_SKEW KONTOR_JWT_ISSUER"
                            + " KONTOR_JWT_KEYS_FILE KONTOR_JWT_SECRET KONTOR_JWT_SECRET_FILE KONTOR_JWT_URL KONTOR_KEY"
                            + " KONTOR_LOG KONTOR_MAIL_FROM KONTOR_SHIPPO_KEY KONTOR_SHIPPO_URL KONTOR_SLACK_TOKEN"
                            + " KONTOR_JWT_ROLES_CLAIM KONTOR_OIDC_CLIENT_ID KONTOR_OIDC_CLIENT_SECRET KONTOR_OIDC_ISSUER"
                            + " KONTOR_OIDC_REDIRECT_URL"
                            + " KONTOR_SLACK_URL KONTOR_SMTP_HOST KONTOR_SMTP_PASSWORD KONTOR_SMTP_PORT"
                            + " KONTOR_SMTP_SECURITY KONTOR_SMTP_USER KONTOR_STORE KONTOR_STRIPE_KEY KONTOR_STRIPE_URL"
                            + " KONTOR_PERSONAL_KEYS KONTOR_PERSONAL_MASTER_KEY"
                            + " KONTOR_URL")
                    .split(" "));

    private static final String PREFIX = "KONTOR_";
    /** The variables that Kubernetes sets in each pod for a service named kontor. */
    private static final Pattern OF_KUBERNETES =
            Pattern.compile("KONTOR_(.+_)?(SERVICE_(HOST|PORT(_.+)?)|PORT(_\\d+_(TCP|UDP)(_.+)?)?)");

    private Variables() {}

    /** Returns a warning for each variable that has Kontor's prefix but is never read. */
    static List<String> unread(Map<String, String> environment, Config config) {
        var known = new TreeSet<>(KNOWN);
        for (var provider : config.getConfig("ai.providers").root().keySet()) {
            known.add(AiSettings.variable(provider) + "_KEY");
            known.add(AiSettings.variable(provider) + "_URL");
        }
        config.getConfig("fetch.credentials").root().values().forEach(one -> {
            if (one.atKey("one").hasPath("one.variable")) {
                known.add(one.atKey("one").getString("one.variable"));
            }
        });
        config.getObject("webhooks").values().forEach(one -> {
            if (one.atKey("one").hasPath("one.secret-variable")) {
                known.add(one.atKey("one").getString("one.secret-variable"));
            }
        });
        known.addAll(SqlSection.variables(config, environment));
        known.addAll(ProvisionSection.variables(config));
        var remarks = new ArrayList<String>();
        for (var name : new TreeSet<>(environment.keySet())) {
            if (name.toUpperCase(Locale.ROOT).startsWith(PREFIX)
                    && !known.contains(name)
                    && !OF_KUBERNETES.matcher(name).matches()) {
                remarks.add(
                        "there is no variable " + name + "; "
                                + Nearest.hint(
                                        name,
                                        known,
                                        "settings that docs/configuration.md lists no variable for are keys of the configuration file"));
            }
        }
        return remarks;
    }
}
