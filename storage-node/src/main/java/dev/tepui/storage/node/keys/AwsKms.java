package dev.tepui.storage.node.keys;

import dev.tepui.storage.group.encryption.KeyService;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.objectstore.ObjectStoreException;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.DecryptResponse;
import software.amazon.awssdk.services.kms.model.IncorrectKeyException;

/** A {@link KeyService} that decrypts the pool's keys with AWS KMS or a compatible service. */
public final class AwsKms implements KeyService {
    /**
     * The KMS key and endpoint.
     *
     * @param key the ARN of a key or alias
     * @param endpoint the endpoint; null for the AWS endpoint in the key's region
     */
    public record Settings(String key, URI endpoint) {
        /** The region that the ARN names. */
        public String region() {
            return key.split(":")[3];
        }

        URI place() {
            // arn:aws, arn:aws-us-gov, arn:aws-cn.
            String domain = key.startsWith("arn:aws-cn:") ? "amazonaws.com.cn" : "amazonaws.com";
            return endpoint == null
                    ? URI.create("https://kms." + region() + "." + domain + "/")
                    : endpoint.resolve("/");
        }
    }

    private final Settings settings;
    private final AwsCredentialsProvider credentials;

    /**
     * Sends no request yet.
     *
     * @param credentials resolved for each request
     */
    public AwsKms(Settings settings, AwsCredentialsProvider credentials) {
        this.settings = settings;
        this.credentials = credentials;
    }

    @Override
    public byte[] open(String sealed) {
        SdkBytes ciphertext = decode(sealed);
        try (KmsClient client = connect()) {
            SdkBytes plaintext = decrypt(client, ciphertext).plaintext();
            if (plaintext == null) {
                throw new PoolKeyException(service() + " returned a response without Plaintext");
            }
            return plaintext.asByteArray();
        } catch (AwsServiceException rejected) {
            AwsErrorDetails details = rejected.awsErrorDetails();
            String reason = details.errorCode() == null
                    ? null
                    : details.errorCode() + (details.errorMessage() == null ? "" : ": " + details.errorMessage());
            throw KeyServiceHttpClient.rejection(
                    service(), "to decrypt with " + settings.key(), rejected.statusCode(), reason);
        } catch (SdkException failure) {
            throw clientFailure(failure);
        }
    }

    private SdkBytes decode(String sealed) {
        try {
            return SdkBytes.fromByteArray(Base64.getDecoder().decode(sealed));
        } catch (IllegalArgumentException notBase64) {
            throw new PoolKeyException(service() + " cannot decrypt the key, because it is not in Base64");
        }
    }

    private DecryptResponse decrypt(KmsClient client, SdkBytes ciphertext) {
        try {
            return client.decrypt(request -> request.keyId(settings.key()).ciphertextBlob(ciphertext));
        } catch (IncorrectKeyException rejected) {
            if (!settings.key().contains(":alias/")) {
                throw rejected;
            }
            // The alias now points at another key. Without KeyId, KMS uses the key that the ciphertext names.
            return client.decrypt(request -> request.ciphertextBlob(ciphertext));
        }
    }

    /** A member decrypts only a few keys in its life, so it keeps no client. The caller retries. */
    private KmsClient connect() {
        return KmsClient.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .connectionTimeout(KeyServiceHttpClient.CONNECT)
                        .socketTimeout(KeyServiceHttpClient.RESPONSE)
                        .proxyConfiguration(proxy -> proxy.useEnvironmentVariablesValues(false)))
                .region(Region.of(settings.region()))
                .endpointOverride(settings.place())
                .fipsEnabled(false)
                .dualstackEnabled(false)
                .credentialsProvider(this::resolveCredentials)
                .overrideConfiguration(calls -> calls.retryStrategy(retries -> retries.maxAttempts(1))
                        .apiCallTimeout(KeyServiceHttpClient.CONNECT.plus(KeyServiceHttpClient.RESPONSE)))
                .build();
    }

    private AwsCredentials resolveCredentials() {
        AwsCredentials found;
        try {
            found = credentials.resolveCredentials();
        } catch (ObjectStoreException none) {
            throw new PoolKeyException(none.getMessage(), true);
        } catch (SdkException denied) {
            throw new PoolKeyException("cannot obtain credentials for AWS KMS: " + denied.getMessage(), true);
        }
        String inHeaders =
                found.accessKeyId() + (found instanceof AwsSessionCredentials session ? session.sessionToken() : "");
        // The HTTP client would reject the header with a message that contains the secret.
        if (inHeaders.chars().anyMatch(Character::isISOControl)) {
            throw KeyServiceHttpClient.invalidCredential(service());
        }
        return found;
    }

    /** Repeats only the messages of network errors: that of a parser may quote the response, and so the key. */
    private PoolKeyException clientFailure(SdkException failure) {
        if (failure instanceof AbortedException) {
            return new PoolKeyException("the request to " + service() + " was interrupted", true);
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            boolean isOfNetwork =
                    cause instanceof IOException && cause.getClass().getModule() == IOException.class.getModule();
            if (isOfNetwork || cause instanceof ApiCallTimeoutException) {
                return new PoolKeyException(service() + " cannot be reached: " + FailureText.of(cause), true);
            }
        }
        return new PoolKeyException(service() + " returned a response that cannot be parsed");
    }

    private String service() {
        return "AWS KMS at " + settings.place();
    }
}
