package dev.tepui.storage.objectstore.s3;

import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.task.FailureReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Resolves AWS credentials from, in this order, the files of a mounted Secret, the pod's service account token (IRSA),
 * the standard environment variables, or EKS Pod Identity. Never uses the machine's identity, which does not belong to
 * the pool.
 */
public final class S3Credentials implements AwsCredentialsProvider {
    private final String service;
    private final Path directory;
    private final String region;
    private AwsCredentialsProvider ofServiceAccount;
    private AwsCredentialsProvider ofPodIdentity;

    /**
     * Creates the provider without resolving credentials yet.
     *
     * @param service the name of the target service, for messages
     * @param directory see {@link S3Settings#credentialsDirectory}
     * @param region the region in which the service account token is exchanged for credentials
     */
    public S3Credentials(String service, Path directory, String region) {
        this.service = service;
        this.directory = directory;
        this.region = region;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        if (directory != null) {
            return ofFiles();
        }
        if (SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE.getStringValue().isPresent()) {
            return ofServiceAccount().resolveCredentials();
        }
        try {
            return EnvironmentVariableCredentialsProvider.create().resolveCredentials();
        } catch (SdkClientException none) {
            if (SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI
                    .getStringValue()
                    .isPresent()) {
                return ofPodIdentity();
            }
            throw new ObjectStoreException(
                    Kind.CREDENTIALS,
                    service + ": no credentials: set credentialsSecretRef, or give the members a service account with"
                            + " an IAM role, and then restart them",
                    none);
        }
    }

    private AwsCredentials ofFiles() {
        try {
            // Kubernetes replaces all files of a Secret atomically behind one symbolic link, so these belong to one
            // version.
            Path files = directory.resolve("accessKeyId").toRealPath().getParent();
            String id = Files.readString(files.resolve("accessKeyId")).strip();
            String secret = Files.readString(files.resolve("secretAccessKey")).strip();
            Path token = files.resolve("sessionToken");
            return Files.exists(token)
                    ? AwsSessionCredentials.create(
                            id, secret, Files.readString(token).strip())
                    : AwsBasicCredentials.create(id, secret);
        } catch (IOException missing) {
            throw new ObjectStoreException(
                    Kind.CREDENTIALS,
                    service + ": no credentials: the Secret must have the keys accessKeyId and secretAccessKey ("
                            + FailureReason.of(missing) + ")",
                    missing);
        }
    }

    /** The provider renews the credentials before they expire, and reads the pod's token again for that. */
    private synchronized AwsCredentials ofPodIdentity() {
        if (ofPodIdentity == null) {
            ofPodIdentity = ContainerCredentialsProvider.builder().build();
        }
        try {
            return ofPodIdentity.resolveCredentials();
        } catch (SdkClientException denied) {
            throw new ObjectStoreException(
                    Kind.CREDENTIALS,
                    service + ": EKS Pod Identity issues no credentials: check its agent and the association of the"
                            + " members' ServiceAccount (" + denied.getMessage() + ")",
                    denied);
        }
    }

    private synchronized AwsCredentialsProvider ofServiceAccount() {
        if (ofServiceAccount == null) {
            ofServiceAccount = StsWebIdentityTokenFileCredentialsProvider.builder()
                    .stsClient(StsClient.builder()
                            .httpClientBuilder(UrlConnectionHttpClient.builder())
                            .region(Region.of(region))
                            .credentialsProvider(AnonymousCredentialsProvider.create())
                            .build())
                    .build();
        }
        return ofServiceAccount;
    }
}
