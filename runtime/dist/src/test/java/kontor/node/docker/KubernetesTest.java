package kontor.node.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.gson.JsonParser;
import java.util.List;
import kontor.kernel.model.Json;
import org.junit.jupiter.api.Test;

/** Three nodes on Cassandra. */
class KubernetesTest extends Manifests {
    KubernetesTest() {
        super("docker/kubernetes/");
    }

    @Test
    void aMisspeltFieldWouldBeFound() {
        var wrong = Json.parse(Json.text(manifest("StatefulSet", "kontor")).replace("minReadySeconds", "minReadySecs"));
        assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> conforms(wrong)))
                .isInstanceOf(AssertionError.class)
                .hasRootCauseMessage(rootMessage(wrong));
    }

    private static String rootMessage(JsonNode wrong) {
        return "The field `minReadySecs` in the JSON string is not defined in the `V1StatefulSetSpec` properties. JSON: "
                + JsonParser.parseString(Json.text(wrong.path("spec")));
    }

    @Test
    void theNodesFindEachOtherByTheHeadlessService() {
        var set = manifest("StatefulSet", "kontor").path("spec");
        var data = manifest("ConfigMap", "kontor-config").path("data");
        var service = set.path("serviceName").asText() + ".kontor.svc.cluster.local";
        assertThat(data.path("KONTOR_CLUSTER_SERVICE").asText()).isEqualTo(service);
        assertThat(data.path("KONTOR_CLUSTER_SIZE").asInt())
                .isEqualTo(set.path("replicas").asInt());
        assertThat(variable("KONTOR_CLUSTER_HOST").path("value").asText()).isEqualTo("$(POD_NAME)." + service);
        var headless = manifest("Service", set.path("serviceName").asText()).path("spec");
        assertThat(headless.path("clusterIP").asText()).isEqualTo("None");
        assertThat(headless.path("publishNotReadyAddresses").asBoolean()).isTrue();
    }

    @Test
    void secretsComeFromTheSecretOnly() {
        for (var name : List.of("KONTOR_HTTP_KEYS", "KONTOR_CASSANDRA_USER", "KONTOR_CASSANDRA_PASSWORD")) {
            assertThat(variable(name).at("/valueFrom/secretKeyRef/name").asText())
                    .isEqualTo("kontor-secrets");
        }
        assertThat(manifests())
                .noneMatch(manifest -> manifest.path("kind").asText().equals("Secret"));
    }

    @Test
    void cassandraIsSpokenToOverTlsByTheNodesAndTheJob() {
        var data = manifest("ConfigMap", "kontor-config").path("data");
        assertThat(data.path("KONTOR_CASSANDRA_TLS").asText()).isEqualTo("on");
        assertThat(data.path("KONTOR_CASSANDRA_CA_FILE").asText()).startsWith(mount("cassandra-tls") + "/");
        assertThat(Json.text(manifest("Job", "kontor-schema"))).contains(mount("cassandra-tls"));
    }

    @Test
    void theNodesAndTheBackupShareThePersonsKeysAndThePlace() {
        var data = manifest("ConfigMap", "kontor-backup").path("data");
        var backup = backupPod().at("/spec/containers/0");

        assertThat(data.path("KONTOR_PERSONAL_KEYS").asText()).isEqualTo(mount("personal-keys"));
        assertThat(backup.path("args")).extracting(JsonNode::asText).containsExactly("backup");
        assertThat(backup.path("envFrom")).isEqualTo(container().path("envFrom"));
        assertThat(backup.path("envFrom").findValuesAsText("name"))
                .containsExactly("kontor-config", "kontor-backup", "kontor-backup");
        assertThat(container().path("volumeMounts")).containsAll(backup.path("volumeMounts"));
        for (var template : List.of(pod(), backupPod())) {
            assertThat(template.at("/spec/volumes/0/name").asText()).isEqualTo("personal-keys");
            var claim = template.at("/spec/volumes/0/persistentVolumeClaim/claimName")
                    .asText();
            assertThat(manifest("PersistentVolumeClaim", claim)
                            .at("/spec/accessModes/0")
                            .asText())
                    .isEqualTo("ReadWriteMany");
        }
    }
}
