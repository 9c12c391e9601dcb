package dev.tepui.storage.feature.migration.source.sdk;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.s3.S3Credentials;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Resolves the credentials for each request, so that a rotated Secret takes effect immediately. The pod's identity
 * signs requests only for AWS's own endpoints, because the author of a Table chooses any other. Thread-safe.
 */
final class SourceCredentials implements AwsCredentialsProvider {
    private final SourceSettings settings;
    private final ExternalCredentials secrets;
    private final AwsCredentialsProvider ofPod;

    SourceCredentials(SourceSettings settings, ExternalCredentials secrets) {
        this.settings = settings;
        this.secrets = secrets;
        ofPod = new S3Credentials("migration", null, settings.region());
    }

    /** The PEM certificates of the CAs to trust instead of the public ones; empty if there are none. */
    String certificates() {
        return settings.credentialsSecretName() == null ? "" : value(secret(), "ca.crt");
    }

    @Override
    public AwsCredentials resolveCredentials() {
        if (settings.credentialsSecretName() == null) {
            return podCredentials();
        }
        Map<String, String> secret = secret();
        String id = value(secret, "AWS_ACCESS_KEY_ID");
        String key = value(secret, "AWS_SECRET_ACCESS_KEY");
        String token = value(secret, "AWS_SESSION_TOKEN");
        // Both go into HTTP headers, and the JDK's error for an invalid header quotes its value.
        if (key.isEmpty() || id.isEmpty() || !(id + token).chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw missing("The Secret " + settings.credentialsSecretName() + " must have the keys AWS_ACCESS_KEY_ID"
                    + " and AWS_SECRET_ACCESS_KEY, and may have AWS_SESSION_TOKEN, each with one line of text.");
        }
        return token.isEmpty() ? AwsBasicCredentials.create(id, key) : AwsSessionCredentials.create(id, key, token);
    }

    private AwsCredentials podCredentials() {
        if (settings.endpoint() != null || settings.streamsEndpoint() != null) {
            throw missing("A source with an endpoint needs credentialsSecretName. The pod's AWS identity is used only"
                    + " for AWS's own endpoints.");
        }
        if (!settings.allowsPodIdentity()) {
            throw new SourceException(
                    SourceException.Kind.ACCESS_DENIED,
                    "The pool does not allow its own AWS identity for this source. Set credentialsSecretName, or add "
                            + settings.region() + "/" + settings.tableName()
                            + " to spec.allowedMigrationSources of the StoragePool.");
        }
        try {
            return ofPod.resolveCredentials();
        } catch (ObjectStoreException | SdkException none) {
            throw missing("The members cannot obtain an AWS identity. Set credentialsSecretName, or give the members a"
                    + " service account with an IAM role.");
        }
    }

    private Map<String, String> secret() {
        Map<String, String> secret = secrets.find(settings.credentialsSecretName());
        if (secret == null) {
            throw missing("The Secret " + settings.credentialsSecretName() + " is not available. Create it in the"
                    + " Table's namespace with the label tepui.dev/external-credentials: \"true\".");
        }
        return secret;
    }

    private static String value(Map<String, String> secret, String key) {
        return secret.getOrDefault(key, "").strip();
    }

    private static SourceException missing(String message) {
        return new SourceException(SourceException.Kind.CREDENTIALS_MISSING, message);
    }
}
