package dev.tepui.storage.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.remote.RemoteStores;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a store whose certificate is not signed by a public CA. */
@IntegrationTest
class S3TrustStoreTest {
    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    private Path directory;

    @Test
    void shouldTrustTheCaBundleOnceItAppears() throws Exception {
        Files.writeString(directory.resolve("accessKeyId"), S3Server.KEY);
        Files.writeString(directory.resolve("secretAccessKey"), "secret");
        Path bundle = directory.resolve("ca.crt");
        KeyStore keys = certificate();
        try (S3Server server = new S3Server(context(keys), "backups");
                ObjectStores trusting = connect(server, bundle);
                ObjectStores strict = connect(server, null)) {
            assertThatThrownBy(() -> trusting.ofPool().delete("a"))
                    .hasMessageContaining("no certificates in " + bundle);
            assertThatThrownBy(() -> strict.ofPool().delete("a")).hasMessageContaining("set the CA bundle");

            Files.writeString(
                    bundle,
                    "-----BEGIN CERTIFICATE-----\n"
                            + Base64.getMimeEncoder()
                                    .encodeToString(keys.getCertificate("store").getEncoded())
                            + "\n-----END CERTIFICATE-----\n");
            trusting.ofPool().put("a", new byte[] {1});
            assertThat(server.bucket("backups")).containsKey("a");
        }
    }

    private ObjectStores connect(S3Server server, Path bundle) {
        S3Settings settings = new S3Settings(server.endpoint(), "us-east-1", true, bundle, directory);
        return new RemoteStores(new S3Account(settings, Timeouts.NORMAL), "backups", "");
    }

    private KeyStore certificate() throws IOException, InterruptedException, GeneralSecurityException {
        Path file = directory.resolve("keys");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "store",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=store",
                        "-ext",
                        "SAN=ip:127.0.0.1",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        new String(PASSWORD))
                .inheritIO()
                .start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream stored = Files.newInputStream(file)) {
            keys.load(stored, PASSWORD);
        }
        return keys;
    }

    private static SSLContext context(KeyStore keys) throws GeneralSecurityException {
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}
