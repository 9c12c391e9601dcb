package dev.tepui.cli.migration;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.kubernetes.CaBundle;
import dev.tepui.cli.kubernetes.Credentials;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.migration.Check.Result;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * The credentials with which the plan calls the source.
 *
 * @param trust null to trust only the system's certificate authorities
 * @param check whether the members can use the same credentials
 */
public record SourceCredentials(AwsCredentialsProvider provider, TrustManager[] trust, Check check) {
    private static final String SUBJECT = "Credentials";
    private static final String LABEL = Names.EXTERNAL_CREDENTIALS_LABEL + "=true";

    /**
     * Resolves the user's own AWS credentials.
     *
     * @param profile null for the SDK's default chain
     * @param secret the Secret that the manifest names; null if the members use their own AWS identity
     */
    public static SourceCredentials ofUser(String profile, String secret) {
        AwsCredentials credentials;
        try {
            credentials = (profile == null
                            ? DefaultCredentialsProvider.builder().build()
                            : ProfileCredentialsProvider.create(profile))
                    .resolveCredentials();
        } catch (SdkException | IllegalStateException | IllegalArgumentException e) {
            throw new CommandException("Cannot load "
                    + (profile == null ? "your AWS credentials" : "the credentials of the AWS profile " + profile)
                    + ". Use --secret, or omit --profile and export them with:"
                    + " eval \"$(aws configure export-credentials --format env)\"");
        }
        String members = secret == null
                ? "The members use their own AWS identity, which needs the same permissions. Add the source to"
                        + " spec.allowedMigrationSources of the StoragePool. To use an access key instead,"
                        + " specify --secret."
                : "The members need the Secret " + secret + ", with the keys AWS_ACCESS_KEY_ID and"
                        + " AWS_SECRET_ACCESS_KEY and the label " + LABEL + ".";
        return new SourceCredentials(
                StaticCredentialsProvider.create(credentials),
                null,
                new Check(Result.WARNING, SUBJECT, "The checks used your credentials. " + members));
    }

    /** Reads the keys that members read. */
    public static SourceCredentials ofSecret(Secret secret) {
        Credentials key = Credentials.of(secret);
        AwsCredentials credentials = key.sessionToken() == null
                ? AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey())
                : AwsSessionCredentials.create(key.accessKeyId(), key.secretAccessKey(), key.sessionToken());
        return new SourceCredentials(StaticCredentialsProvider.create(credentials), trust(secret), check(secret));
    }

    private static TrustManager[] trust(Secret secret) {
        Optional<String> pem = Credentials.value(secret, "ca.crt");
        try {
            return pem.isEmpty() ? null : CaBundle.trustManagers(pem.get());
        } catch (GeneralSecurityException | IOException e) {
            throw new CommandException(
                    "The key ca.crt of the Secret " + Names.of(secret) + " is not a PEM certificate.");
        }
    }

    private static Check check(Secret secret) {
        String name = Names.of(secret);
        return "true".equals(secret.getMetadata().getLabels().get(Names.EXTERNAL_CREDENTIALS_LABEL))
                ? new Check(Result.OK, SUBJECT, "The checks used the Secret " + name + ", as the members will.")
                : new Check(
                        Result.FAILED,
                        SUBJECT,
                        "The Secret " + name + " lacks the label that permits Tables to use it:\n  "
                                + Shell.command(
                                        "kubectl label secret",
                                        name,
                                        LABEL,
                                        "--overwrite",
                                        "--namespace",
                                        secret.getMetadata().getNamespace()));
    }
}
