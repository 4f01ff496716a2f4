package kontor.store.place;

import java.util.Objects;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Tells which setting a failed request is about. A server's own text is left out, since it may quote the request with its token. */
final class S3Failures {
    private S3Failures() {}

    static KontorException explain(String address, String bucket, S3Settings settings, Exception failure) {
        if (!(failure instanceof AwsServiceException answer)) {
            var cause = failure.getCause() == null ? failure : failure.getCause();
            return Places.away(
                    address,
                    "a request to " + settings.server() + " failed: " + cause
                            + "; check the network, and backup.s3.endpoint or AWS_ENDPOINT_URL",
                    failure);
        }
        var said = settings.server() + " answers " + (answer.statusCode() + " " + code(answer)).strip();
        var advice = advice(answer, bucket, settings);
        return advice == null
                ? Places.away(address, said, null)
                : new KontorException(Code.PLACE_REFUSES, address + " cannot be used: " + said + ": " + advice);
    }

    private static String code(AwsServiceException answer) {
        var details = answer.awsErrorDetails();
        return details == null ? "" : Objects.requireNonNullElse(details.errorCode(), "");
    }

    // Returns null if the same request may succeed later.
    private static @Nullable String advice(AwsServiceException answer, String bucket, S3Settings settings) {
        var key = settings.accessKey() == null
                ? "the machine's role"
                : "the access key " + settings.accessKey().id();
        return switch (code(answer)) {
            case "NoSuchBucket", "InvalidBucketName" ->
                "there is no bucket '" + bucket + "'; create it, or correct the address";
            case "InvalidAccessKeyId" -> key + " is unknown; check backup.s3.access-key or AWS_ACCESS_KEY_ID";
            case "SignatureDoesNotMatch" ->
                "the secret is not that of " + key + "; check backup.s3.secret-key-file or AWS_SECRET_ACCESS_KEY";
            case "ExpiredToken", "InvalidToken" -> "AWS_SESSION_TOKEN has expired or is wrong";
            case "RequestTimeTooSkewed" -> "the clock of this machine is wrong";
            case "PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
                "the bucket '" + bucket + "' is not in the region " + settings.region()
                        + "; set backup.s3.region or AWS_REGION";
            case "RequestTimeout", "BadDigest", "IncompleteBody", "NoSuchUpload" -> null;
            default -> adviceByStatus(answer.statusCode(), bucket, key);
        };
    }

    private static @Nullable String adviceByStatus(int status, String bucket, String key) {
        if (status == 401 || status == 403) {
            return key + " or its secret is wrong, or it may not list, read, write and delete in the bucket '" + bucket
                    + "'";
        }
        return status >= 500 || status == 408 || status == 409 || status == 429
                ? null
                : "check backup.s3.endpoint or AWS_ENDPOINT_URL, the region, and the bucket '" + bucket + "'";
    }
}
