package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.node.keys.KeyServer;
import dev.tepui.storage.node.keys.KeyServer.Fault;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the startup of a member whose keys only Vault can decrypt. */
@Timeout(60)
@IntegrationTest
class FileEncryptionTest {
    @TempDir
    Path root;

    @Test
    void shouldWaitForVaultAndExitWhenItDeniesAccess() throws Exception {
        Path keys = Files.createDirectories(root.resolve("keys"));
        Files.writeString(keys.resolve("key-1"), "vault:v1:" + KeyServer.sealed(new byte[32]));
        Files.writeString(root.resolve("token"), KeyServer.JWT);
        try (KeyServer vault = new KeyServer();
                NodeDirectory directory = NodeDirectory.open(root.resolve("data"), "default", "a-0")) {
            EncryptionSettings settings = Configuration.from(Map.of(
                            "TEPUI_ENCRYPTION_DIR",
                            keys.toString(),
                            "TEPUI_VAULT_ADDRESS",
                            vault.address().toString(),
                            "TEPUI_VAULT_KEY",
                            "transit/pool",
                            "TEPUI_VAULT_ROLE",
                            "clusters/one/tepui",
                            "TEPUI_VAULT_NAMESPACE",
                            "shop",
                            "TEPUI_VAULT_DIR",
                            root.toString()))
                    .encryption();
            vault.failWith(new Fault(503, "{\"errors\": [\"Vault is sealed\"]}"));
            CompletableFuture<FileEncryption> start =
                    CompletableFuture.supplyAsync(() -> FileEncryption.open(directory, settings));
            await().until(() -> !vault.requests().isEmpty());
            assertThat(start).isNotDone();

            vault.failWith(null);
            try (FileEncryption opened = start.get(30, TimeUnit.SECONDS)) {
                assertThat(opened.state().keys().current()).startsWith("key-1 (");
            }
            vault.failWith(new Fault(403, "{\"errors\": [\"permission denied\"]}"));
            assertThatThrownBy(() -> FileEncryption.open(directory, settings))
                    .isInstanceOf(PoolKeyException.class)
                    .hasMessageContaining("rejected the request to authenticate");
        }
    }
}
