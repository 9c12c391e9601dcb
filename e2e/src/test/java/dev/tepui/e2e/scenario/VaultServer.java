package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs HashiCorp Vault as a process, with the transit engine and an auth method that verifies a cluster's
 * ServiceAccount tokens with the cluster's published key. Vault discards all data when it exits.
 */
final class VaultServer implements AutoCloseable {
    static final String PROGRAM = "vault";

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final Path directory;
    private final URI address;
    private final ChildProcess process;

    VaultServer(TestCluster cluster, Path directory) throws IOException, GeneralSecurityException {
        this.cluster = cluster;
        this.directory = directory;
        this.address = URI.create("http://127.0.0.1:" + Ports.allocate());
        process = ChildProcess.start(
                List.of(
                        PROGRAM,
                        "server",
                        "-dev",
                        "-dev-root-token-id=root",
                        "-dev-no-store-token",
                        "-dev-listen-address=" + address.getAuthority()),
                Map.of(),
                directory,
                directory.resolve("vault.log"));
        await("Vault").atMost(PATIENCE).until(() -> run("vault status").code() == 0);
        run("vault secrets enable transit").ok();
        run("vault auth enable -path=kubernetes jwt").ok();
        Files.writeString(directory.resolve("cluster.pem"), publishedKey());
        run("vault write auth/kubernetes/config jwt_validation_pubkeys=@cluster.pem")
                .ok();
    }

    URI address() {
        return address;
    }

    /** Runs a shell command as an administrator of both Vault and the cluster. */
    ExternalCommand.Output run(String command) {
        Map<String, String> environment = new TreeMap<>(Map.of(
                "VAULT_ADDR", address.toString(),
                "VAULT_TOKEN", "root",
                "KUBECONFIG", cluster.kubeconfig().toString()));
        return new ExternalCommand("bash", environment, directory).run(List.of("-c", command));
    }

    /** In PEM format. */
    private String publishedKey() throws IOException, GeneralSecurityException {
        JsonNode key = JsonMapper.builder()
                .build()
                .readTree(cluster.cluster().client().raw("/openid/v1/jwks"))
                .at("/keys/0");
        PublicKey published = KeyFactory.getInstance("RSA")
                .generatePublic(new RSAPublicKeySpec(number(key.get("n")), number(key.get("e"))));
        return "-----BEGIN PUBLIC KEY-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(published.getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
    }

    private static BigInteger number(JsonNode encoded) {
        return new BigInteger(1, Base64.getUrlDecoder().decode(encoded.asText()));
    }

    @Override
    public void close() {
        process.stop(Duration.ofSeconds(5));
    }
}
