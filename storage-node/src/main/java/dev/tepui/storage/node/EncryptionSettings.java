package dev.tepui.storage.node;

import dev.tepui.storage.group.encryption.KeyService;
import dev.tepui.storage.node.keys.AwsKms;
import dev.tepui.storage.node.keys.Vault;
import dev.tepui.storage.objectstore.s3.S3Credentials;
import java.net.URI;
import java.nio.file.Path;

/**
 * The settings for encryption at rest: the location of the pool's keys, and the key service that decrypts them if they
 * are encrypted.
 *
 * @param directory TEPUI_ENCRYPTION_DIR: a directory with one file per key; null if encryption is disabled
 * @param vault TEPUI_VAULT_ADDRESS and the other Vault variables, see {@link Vault.Settings}; null if Vault is not used
 * @param kms TEPUI_KMS_KEY and TEPUI_KMS_ENDPOINT, see {@link AwsKms.Settings}; null if AWS KMS is not used
 * @param kmsCredentials TEPUI_KMS_CREDENTIALS_DIRECTORY: credentials in the same format as those of the object store
 */
public record EncryptionSettings(Path directory, Vault.Settings vault, AwsKms.Settings kms, Path kmsCredentials) {
    private static final String ARN = "arn:[^:]+:kms:[^:]+:[^:]*:.+";
    private static final String TWO_NAMES = ".+/[^/]+";

    static EncryptionSettings from(Configuration.Reader read) {
        return new EncryptionSettings(
                read.path("TEPUI_ENCRYPTION_DIR"),
                vault(read),
                kms(read),
                read.path("TEPUI_KMS_CREDENTIALS_DIRECTORY"));
    }

    private static Vault.Settings vault(Configuration.Reader read) {
        URI address = read.url("TEPUI_VAULT_ADDRESS", "http", "https");
        return address == null
                ? null
                : new Vault.Settings(
                        address,
                        read.like("TEPUI_VAULT_KEY", "transit/default", TWO_NAMES),
                        read.like("TEPUI_VAULT_ROLE", "kubernetes/default", TWO_NAMES),
                        read.text("TEPUI_VAULT_NAMESPACE", ""),
                        Path.of(read.text("TEPUI_VAULT_DIR", "/etc/tepui/vault")));
    }

    private static AwsKms.Settings kms(Configuration.Reader read) {
        String key = read.like("TEPUI_KMS_KEY", null, ARN);
        return key == null ? null : new AwsKms.Settings(key, read.url("TEPUI_KMS_ENDPOINT", "http", "https"));
    }

    /** Returns the service that decrypts the keys, or null if none is needed. Sends no request. */
    KeyService service() {
        if (vault != null) {
            return new Vault(vault);
        }
        if (kms == null) {
            return null;
        }
        return new AwsKms(kms, new S3Credentials("AWS KMS", kmsCredentials, kms.region()));
    }
}
