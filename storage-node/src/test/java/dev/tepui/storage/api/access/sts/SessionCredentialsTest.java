package dev.tepui.storage.api.access.sts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.access.sts.SessionCredentials.Credentials;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.SessionKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionCredentialsTest {
    private static final SessionChains.Term TERM = new SessionChains.Term(SessionOrigin.UNKNOWN, 5);
    private static final SessionKey FIRST = key(1);
    private static final SessionKey SECOND = key(2);
    private static final SessionKey THIRD = key(3);
    private static final Principal.ServiceAccount WHO =
            new Principal.ServiceAccount("shop", "orders", "web", null, "{\"Statement\":[]}");

    private AccessSettings settings = with(FIRST);
    private Account account = Account.OWNER;
    private final SessionCredentials node = new SessionCredentials(() -> settings, namespace -> account);
    private final SessionCredentials otherNode = new SessionCredentials(() -> settings, namespace -> account);

    @Test
    void shouldMoveASessionToTheAccountThatItsNamespaceGetsLaterUnlessTheClientHasChosenOne() {
        Credentials following = node.begin(WHO, TERM, true);
        Credentials chosen = node.begin(WHO, TERM, false);
        Credentials ofEarlierTenant = node.begin(WHO.in(new Account("222222222222")), TERM, true);
        assertThat(accountOf(following)).isEqualTo(Account.OWNER);

        account = new Account("111111111111");

        assertThat(accountOf(following)).isEqualTo(account);
        assertThat(accountOf(chosen)).isEqualTo(Account.OWNER);
        assertThat(accountOf(ofEarlierTenant).id()).isEqualTo("222222222222");
    }

    private Account accountOf(Credentials credentials) {
        return otherNode
                .open(credentials.accessKeyId(), credentials.token())
                .orElseThrow()
                .principal()
                .account();
    }

    private static SessionKey key(int number) {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) number);
        return new SessionKey(number, key);
    }

    private static AccessSettings with(SessionKey... keys) {
        return new AccessSettings(Mode.REQUIRED, List.of(), List.of(keys), List.of());
    }

    @Test
    void shouldBeValidOnEveryMember() {
        Credentials credentials = node.begin(WHO, TERM, false);

        assertThat(otherNode.open(credentials.accessKeyId(), credentials.token()))
                .hasValueSatisfying(session -> {
                    assertThat(session.secret()).isEqualTo(credentials.secret()).hasSize(40);
                    assertThat(session.expiresMillis()).isEqualTo(5);
                    assertThat(session.principal())
                            .isEqualTo(new Principal.ServiceAccount(
                                    "shop", "orders", "web", credentials.accessKeyId(), WHO.sessionPolicy()));
                });
        assertThat(credentials.accessKeyId()).matches("ASIA[A-Z2-7]{16}");
    }

    @Test
    void shouldBelongToOneKeyId() {
        Credentials one = node.begin(WHO, TERM, false);
        Credentials other = node.begin(WHO, TERM, false);

        assertThat(other.token()).isNotEqualTo(one.token());
        assertThat(otherNode.open(one.accessKeyId(), other.token())).isEmpty();
    }

    @Test
    void shouldRejectForgedTokens() {
        String token = node.begin(WHO, TERM, false).token();
        String id = node.begin(WHO, TERM, false).accessKeyId();

        for (int i = 0; i < token.length() - 2; i += 7) {
            char changed = token.charAt(i) == 'A' ? 'B' : 'A';
            assertThat(node.open(id, token.substring(0, i) + changed + token.substring(i + 1)))
                    .isEmpty();
        }
        assertThat(node.open(id, "")).isEmpty();
        assertThat(node.open(id, "SESSION")).isEmpty();
        assertThat(node.open(id, "not base64!")).isEmpty();
    }

    @Test
    void shouldSurviveOneKeyRotation() {
        Credentials credentials = node.begin(WHO, TERM, false);

        settings = with(SECOND, FIRST);
        assertThat(node.open(credentials.accessKeyId(), credentials.token())).isPresent();
        settings = with(THIRD, SECOND);
        assertThat(node.open(credentials.accessKeyId(), credentials.token())).isEmpty();
    }

    @Test
    void shouldOmitSecretsFromToString() {
        Credentials credentials = node.begin(WHO, TERM, false);

        assertThat(credentials.toString()).doesNotContain(credentials.secret()).doesNotContain(credentials.token());
        assertThat(node.open(credentials.accessKeyId(), credentials.token()).toString())
                .doesNotContain(credentials.secret());
    }
}
