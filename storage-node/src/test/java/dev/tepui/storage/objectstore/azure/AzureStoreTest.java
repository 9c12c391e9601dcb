package dev.tepui.storage.objectstore.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.tepui.storage.objectstore.LockedStoreContract;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.remote.RemoteStores;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@IntegrationTest
class AzureStoreTest extends LockedStoreContract {
    private AzureServer server;
    private ObjectStores stores;

    @BeforeEach
    void start(@TempDir Path secret) throws IOException {
        server = new AzureServer();
        Files.writeString(secret.resolve("accountKey"), "a2V5");
        stores = new RemoteStores(new AzureAccount("tepui", server.endpoint(), secret, Timeouts.NORMAL), "backups", "");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Override
    protected ObjectStores stores() {
        return stores;
    }

    @Override
    protected void lock() {
        server.lock("BlobImmutableDueToPolicy");
    }

    @Override
    protected void loseNextResponse() {
        server.loseNextResponse();
    }

    @Test
    void shouldKeepABlobUnderALegalHold() {
        stores.ofPool().put("a", text("x"));
        server.lock("BlobImmutableDueToLegalHold");

        assertThat(stores.ofPool().tryDelete("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hdi_isfolder", "Hdi_isfolder"})
    void shouldNotListTheFolderMarkersOfBlobfuse(String key) {
        stores.ofPool().put("catalogues", new byte[0]);
        stores.ofPool().put("catalogues/pool", new byte[0]);
        server.mark("catalogues", key);

        assertThat(names(stores.ofPool(), "")).containsExactly("catalogues/pool");
    }

    /** Without the annotation, the webhook omits the client ID or leaves it empty. */
    @Test
    void shouldAskForTheClientIdAndARestart() {
        String advice = "or give the members a ServiceAccount with the annotation azure.workload.identity/client-id,"
                + " and then restart them";
        Map<String, String> pod = new HashMap<>();
        assertFailure(Kind.CREDENTIALS, "enable Microsoft Entra", () -> AzureAccount.requireWorkloadIdentity(pod));
        pod.put("AZURE_FEDERATED_TOKEN_FILE", "/var/run/secrets/azure/tokens/azure-identity-token");
        assertFailure(Kind.CREDENTIALS, advice, () -> AzureAccount.requireWorkloadIdentity(pod));
        pod.put("AZURE_CLIENT_ID", "");
        assertFailure(Kind.CREDENTIALS, advice, () -> AzureAccount.requireWorkloadIdentity(pod));

        pod.put("AZURE_CLIENT_ID", "client");

        assertThatCode(() -> AzureAccount.requireWorkloadIdentity(pod)).doesNotThrowAnyException();
    }
}
