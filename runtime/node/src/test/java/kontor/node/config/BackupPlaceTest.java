package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.testkit.s3.S3Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings with which the place of a backup is opened. */
@Tag("slow")
class BackupPlaceTest {
    private final S3Server server = S3Server.shared();
    private final String bucket = server.newBucket();
    private final Map<String, String> variables = new HashMap<>(server.variables());

    private Place open(String address) {
        return Places.open(address, NodeConfig.load(null, variables).source());
    }

    @Test
    void theVariablesOfAwsAreEnough() {
        var place = open("s3://" + bucket + "/shop/live/");
        place.put("a", new byte[1]);

        assertThat(place.address()).isEqualTo("s3://" + bucket + "/shop/live");
        assertThat(server.files(bucket).resolve("shop/live/a")).hasSize(1);
    }

    @Test
    void theKeysOfTheBackupComeBeforeTheVariablesOfAws() {
        variables.put("AWS_SECRET_ACCESS_KEY", "of the business");
        variables.put("AWS_SESSION_TOKEN", "of the business");
        variables.put("AWS_ENDPOINT_URL", server.endpoint() + "/of-the-business");
        variables.put("KONTOR_BACKUP_S3_ENDPOINT", server.endpoint() + "/");
        variables.put("KONTOR_BACKUP_S3_ACCESS_KEY", S3Server.ACCESS_KEY);
        variables.put("KONTOR_BACKUP_S3_SECRET_KEY", server.secret());

        open("s3://" + bucket).put("a", new byte[1]);

        assertThat(server.files(bucket).resolve("a")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "s3://, AWS_REGION, eu-central-1, expected the path of a folder",
        "s3:/bucket, AWS_REGION, eu-central-1, s3://BUCKET/PATH",
        "s3://bucket/../other, AWS_REGION, eu-central-1, s3://BUCKET/PATH",
        "s3://id:hidden@bucket/a, AWS_REGION, eu-central-1, s3://…@bucket/a",
        "gs://bucket, AWS_REGION, eu-central-1, gs://bucket",
        "~/backups, AWS_REGION, eu-central-1, ~/backups",
        "s3://bucket, AWS_REGION, eu central, AWS_REGION is 'eu central'",
        "s3://bucket, AWS_SECRET_ACCESS_KEY, '', needs credentials",
        "s3://bucket, KONTOR_BACKUP_S3_SECRET_KEY, hidden, expected both",
        "s3://bucket, AWS_ENDPOINT_URL, localhost:9000, is 'localhost:9000'; expected a URL",
        "s3://bucket, AWS_ENDPOINT_URL, http://id:hidden@localhost, without credentials"
    })
    void aWrongAddressOrSettingIsRefusedBeforeAnyRequest(
            String address, String variable, String value, String message) {
        variables.put(variable, value);

        assertThatThrownBy(() -> open(address)).hasMessageContaining(message).hasMessageNotContaining("hidden");
    }
}
