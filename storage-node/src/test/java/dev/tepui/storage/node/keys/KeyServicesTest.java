package dev.tepui.storage.node.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tepui.storage.group.encryption.KeyService;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.node.keys.KeyServer.Fault;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** Tests the requests that members send to Vault and AWS KMS, and how they handle the responses. */
@IntegrationTest
class KeyServicesTest {
    private static final byte[] KEY = "thirty-two bytes, as keys have..".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;

    private KeyServer server;

    @BeforeEach
    void start() throws IOException {
        server = new KeyServer();
        Files.writeString(directory.resolve("token"), KeyServer.JWT + "\n");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private KeyService vault(String role) {
        return new Vault(new Vault.Settings(server.address(), "transit/pool", role, "shop", directory));
    }

    private KeyService kms(String secret) {
        return kms(secret, "session");
    }

    private KeyService kms(String secret, String sessionToken) {
        return new AwsKms(
                new AwsKms.Settings("arn:aws:kms:eu-central-1:111122223333:alias/tepui", server.address()),
                () -> AwsSessionCredentials.create(KeyServer.KEY_ID, secret, sessionToken));
    }

    @Test
    void shouldAuthenticateToVaultAndDecryptTheKey() {
        assertThat(vault("clusters/one/tepui").open("vault:v1:" + KeyServer.sealed(KEY)))
                .isEqualTo(KEY);
        assertThat(server.requests()).containsExactly("/v1/auth/clusters/one/login", "/v1/transit/decrypt/pool");
        assertThatThrownBy(() -> vault("clusters/one/other").open("vault:v1:" + KeyServer.sealed(KEY)))
                .isInstanceOf(PoolKeyException.class)
                .hasMessage("Vault at " + server.address()
                        + " rejected the request to authenticate as clusters/one/other: 403 permission denied");
    }

    @Test
    void shouldRetryWithTheSameTokenWhileVaultHasNotReplicatedIt() {
        server.staleReads.set(2);

        assertThat(vault("clusters/one/tepui").open("vault:v1:" + KeyServer.sealed(KEY)))
                .isEqualTo(KEY);

        assertThat(server.requests())
                .filteredOn(path -> path.endsWith("/login"))
                .hasSize(1);
    }

    @Test
    void shouldDecryptTheKeyWithKms() {
        assertThat(kms(KeyServer.SECRET).open(KeyServer.sealed(KEY))).isEqualTo(KEY);
        assertThat(server.requests()).containsExactly("TrentService.Decrypt");
        assertThatThrownBy(() -> kms("another").open(KeyServer.sealed(KEY)))
                .isInstanceOf(PoolKeyException.class)
                .hasMessageContaining("request to decrypt with arn:aws:kms:eu-central-1:111122223333:alias/tepui")
                .hasMessageContaining("InvalidSignatureException: wrong signature");
    }

    @Test
    void shouldNotEchoAMalformedSessionToken() {
        assertThatThrownBy(() -> kms(KeyServer.SECRET, "first\nsecond").open(KeyServer.sealed(KEY)))
                .isInstanceOf(PoolKeyException.class)
                .hasNoCause()
                .hasMessageContaining("a credential contains a line break")
                .hasMessageNotContaining("first");
    }

    @Test
    void shouldDeriveTheKmsEndpointFromTheKey() {
        assertThat(new AwsKms.Settings("arn:aws:kms:eu-central-1:1:key/2", null).place())
                .isEqualTo(URI.create("https://kms.eu-central-1.amazonaws.com/"));
        assertThat(new AwsKms.Settings("arn:aws-cn:kms:cn-north-1:1:key/2", null).place())
                .isEqualTo(URI.create("https://kms.cn-north-1.amazonaws.com.cn/"));
    }

    /** Waiting on a permanent failure is as wrong as aborting on a transient one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Vault | 503 | {"errors": ["Vault is sealed"]}                                         | true  | sealed
            Vault | 429 | ``                                                                      | true  | 429
            Vault | 400 | {"errors": ["invalid ciphertext"]}                                      | false | ciphertext
            Vault | 404 | {"errors": []}                                                          | false | 404
            Vault | 200 | <html>                                                                  | false | 200
            Vault | 200 | {"auth": {}}                                                            | false | auth.client
            Vault | 200 | {"auth": {"client_token": "s"}, "data": {"plaintext": "*"}}             | false | Base64
            KMS   | 500 | {"__type": "KMSInternalException"}                                      | true  | Internal
            KMS   | 400 | {"__type": "ThrottlingException", "message": "slower"}                  | true  | slower
            KMS   | 400 | {"__type": "com.amazonaws.kms#AccessDeniedException", "Message": "who"} | false | ion: who
            KMS   | 200 | <html>                                                                  | false | parsed
            KMS   | 503 | <html>                                                                  | true  | 503
            KMS   | 200 | {"KeyId": "1"}                                                          | false | Plaintext
            """)
    void shouldDistinguishTransientFromPermanentFailures(
            String who, int status, String body, boolean mayPass, String reported) {
        server.failWith(new Fault(status, body));
        KeyService service = who.equals("KMS") ? kms(KeyServer.SECRET) : vault("clusters/one/tepui");
        PoolKeyException rejection =
                catchThrowableOfType(PoolKeyException.class, () -> service.open(KeyServer.sealed(KEY)));
        assertThat(rejection.isTransient()).isEqualTo(mayPass);
        assertThat(rejection.getMessage())
                .contains(reported)
                .doesNotContain(KeyServer.JWT, KeyServer.SECRET, KeyServer.sealed(KEY));
    }

    @Test
    void shouldWaitForAnUnreachableService() {
        server.close();
        for (KeyService service : List.of(vault("clusters/one/tepui"), kms(KeyServer.SECRET))) {
            PoolKeyException silence =
                    catchThrowableOfType(PoolKeyException.class, () -> service.open(KeyServer.sealed(KEY)));
            assertThat(silence.isTransient()).isTrue();
            assertThat(silence).hasMessageContaining(server.address().toString());
        }
    }

    @Test
    void shouldDecryptAfterTheAliasIsPointedAtANewKey() {
        server.replaceKmsKey();

        assertThat(kms(KeyServer.SECRET).open(KeyServer.sealed(KEY))).isEqualTo(KEY);
    }

    @Test
    void shouldUseOnlyTheKeyThatAKeyArnNames() {
        server.replaceKmsKey();
        KeyService pinned = new AwsKms(
                new AwsKms.Settings("arn:aws:kms:eu-central-1:111122223333:key/1", server.address()),
                () -> AwsBasicCredentials.create(KeyServer.KEY_ID, KeyServer.SECRET));

        assertThatThrownBy(() -> pinned.open(KeyServer.sealed(KEY))).hasMessageContaining("IncorrectKeyException");
    }
}
