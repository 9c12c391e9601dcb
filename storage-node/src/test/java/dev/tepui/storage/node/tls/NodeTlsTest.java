package dev.tepui.storage.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.certificates.TestAuthority;
import dev.tepui.storage.certificates.TestAuthority.Issued;
import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.pool.placement.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node does with the files that it finds. */
class NodeTlsTest {
    private static final String HOST = "default-a-0.default-members.shop.svc";
    private static final String ALL_MEMBERS = "*.default-members.shop.svc";

    @TempDir
    Path directory;

    private final TestAuthority authority = new TestAuthority("members");

    private NodeTls api() {
        return new NodeTls(new NodeTls.Places(directory, null, null), HOST);
    }

    private NodeTls members() {
        return new NodeTls(new NodeTls.Places(null, directory, null), HOST);
    }

    private static TlsState.Use apiState(NodeTls tls) {
        return tls.state(List.of()).api();
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA"})
    void shouldUseWhatIsThereNow(String algorithm) throws IOException {
        authority.issue(algorithm, Duration.ofHours(1), "first").write(directory, "");
        NodeTls tls = api();
        TlsState.Use first = apiState(tls);
        String alias = tls.apiKey().chooseEngineServerAlias(algorithm, null, null);
        authority.issue(algorithm, Duration.ofHours(9), "second").write(directory, "");
        tls.look();
        assertThat(apiState(tls).certificate())
                .isNotEqualTo(first.certificate())
                .hasSize(64);
        assertThat(apiState(tls).expiresAtSeconds() - first.expiresAtSeconds())
                .isBetween(8 * 3_600L - 60, 8 * 3_600L + 60);
        assertThat(name(tls, tls.apiKey().chooseEngineServerAlias(algorithm, null, null)))
                .isEqualTo("CN=second");
        // A handshake that has begun goes on with the certificate with which it began.
        assertThat(name(tls, alias)).isEqualTo("CN=first");
    }

    /** The operator knows members by it, whatever names are in the API's. */
    @Test
    void shouldShowAdminsTheCertificateOfTheMembers() throws IOException {
        authority.issue(ALL_MEMBERS).write(directory, TestAuthority.bundle(authority));
        NodeTls tls = members();
        String first = tls.adminKey().chooseEngineServerAlias("EC", null, null);
        authority.issue(ALL_MEMBERS, "localhost").write(directory, TestAuthority.bundle(authority));
        tls.look();
        String second = tls.adminKey().chooseEngineServerAlias("EC", null, null);
        assertThat(tls.apiKey()).isNull();
        assertThat(tls.adminKey().getCertificateChain(second))
                .isNotEqualTo(tls.adminKey().getCertificateChain(first));
    }

    private static String name(NodeTls tls, String alias) {
        return tls.apiKey()
                .getCertificateChain(alias)[0]
                .getSubjectX500Principal()
                .getName();
    }

    @Test
    void shouldKeepWhatWorksWhileFilesAreBroken() throws IOException {
        Issued good = authority.issue("good");
        good.write(directory, "");
        NodeTls tls = api();
        TlsState.Use used = apiState(tls);
        Files.writeString(directory.resolve("tls.key"), authority.issue("other").key());
        tls.look();
        assertThat(apiState(tls)).as("maybe only half replaced").isEqualTo(used);
        tls.look();
        assertThat(apiState(tls).certificate()).isEqualTo(used.certificate());
        assertThat(apiState(tls).failure()).isNotBlank();
        Files.delete(directory.resolve("tls.crt"));
        tls.look();
        tls.look();
        assertThat(apiState(tls).failure()).contains("tls.crt");
        good.write(directory, "");
        tls.look();
        assertThat(apiState(tls)).isEqualTo(used);
    }

    @Test
    void shouldNotStartWithoutWhatItWasTold() throws IOException {
        assertThatThrownBy(this::api).hasMessageContaining("TEPUI_TLS_DIR").hasMessageContaining("tls.crt");
        new Issued(
                        authority.issue("one").certificate(),
                        authority.issue("other").key())
                .write(directory, "");
        assertThatThrownBy(this::api).isInstanceOf(IllegalArgumentException.class);
        new Issued("nothing", "of use").write(directory, "");
        assertThatThrownBy(this::api).isInstanceOf(IllegalArgumentException.class);
        new Issued(authority.issue("one").certificate(), "of use").write(directory, "");
        assertThatThrownBy(this::api).hasMessageContaining("no private key in tls.key");
        authority.issue(ALL_MEMBERS).write(directory, TestAuthority.bundle(new TestAuthority("stranger")));
        assertThatThrownBy(this::members).hasMessageContaining("TEPUI_MEMBER_TLS_DIR");
        authority.issue("*.other-members.shop.svc").write(directory, TestAuthority.bundle(authority));
        assertThatThrownBy(this::members).hasMessageContaining(HOST);
        authority.issue(ALL_MEMBERS).write(directory, TestAuthority.bundle(authority));
        Files.writeString(directory.resolve("plain"), "maybe");
        assertThatThrownBy(this::members).hasMessageContaining("Open or Closed");
    }

    /** Alone, or with others that have the same trouble, it can still serve. */
    @Test
    void shouldStartWithAnExpiredCertificateAndTakeNoOtherOne() throws IOException {
        Issued expired = authority.issue("EC", Duration.ofHours(-1), ALL_MEMBERS);
        expired.write(directory, TestAuthority.bundle(authority));
        NodeTls tls = members();
        assertThat(tls.state(List.of()).members().expiresAtSeconds()).isLessThan(System.currentTimeMillis() / 1_000);
        authority.issue(ALL_MEMBERS).write(directory, TestAuthority.bundle(authority));
        tls.look();
        String valid = tls.state(List.of()).members().certificate();
        expired.write(directory, TestAuthority.bundle(authority));
        tls.look();
        tls.look();
        assertThat(tls.state(List.of()).members().certificate()).isEqualTo(valid);
        assertThat(tls.state(List.of()).members().failure()).isNotBlank();
    }

    @Test
    void shouldLetMembersInAndNobodyElse() throws IOException, SSLException {
        TestAuthority stranger = new TestAuthority("stranger");
        MemberTls one = member(authority, ALL_MEMBERS, HOST);
        MemberTls other = member(authority, ALL_MEMBERS, "default-b-0.default-members.shop.svc");
        Rehearsal.run(one.connecting(other.host(), 8010), other.accepting());
        assertThatThrownBy(() -> Rehearsal.run(one.connecting("elsewhere.shop.svc", 8010), other.accepting()))
                .as("a name for which the certificate does not hold")
                .isInstanceOf(SSLException.class);
        MemberTls ofOtherPool = member(authority, "*.other-members.shop.svc", "other-a-0.other-members.shop.svc");
        assertThatThrownBy(() -> Rehearsal.run(ofOtherPool.connecting(other.host(), 8010), other.accepting()))
                .as("a member of another pool, of the same authority")
                .isInstanceOf(SSLException.class);
        MemberTls foreign = member(stranger, ALL_MEMBERS, HOST);
        assertThatThrownBy(() -> Rehearsal.run(foreign.connecting(other.host(), 8010), other.accepting()))
                .isInstanceOf(SSLException.class);
    }

    private MemberTls member(TestAuthority issuer, String names, String host) throws IOException {
        Path files =
                directory.resolve(issuer.certificate().getSubjectX500Principal().getName() + names + host);
        issuer.issue(names).write(files, TestAuthority.bundle(issuer));
        return new NodeTls(new NodeTls.Places(null, files, null), host)
                .members()
                .get();
    }

    /** Or the node would not hear of the next certificate, months later. */
    @Test
    void shouldGoOnLookingAfterAFailure() throws IOException {
        authority.issue("one").write(directory, "");
        List<Runnable> scheduled = new ArrayList<>();
        Scheduler scheduler = new Scheduler() {
            @Override
            public long nowMillis() {
                return 0;
            }

            @Override
            public void schedule(Runnable task, long delayMillis) {
                scheduled.add(task);
            }
        };
        Runnable failing = () -> {
            throw new IllegalStateException("connections cannot be renewed");
        };
        NodeTls tls = api();
        tls.watch(scheduler, failing);
        assertThat(scheduled).hasSize(1);
    }

    @Test
    void shouldSayWhetherPlainConnectionsAreTaken() throws IOException {
        authority.issue(ALL_MEMBERS).write(directory, TestAuthority.bundle(authority));
        NodeTls tls = members();
        assertThat(tls.members().get().plain()).isFalse();
        MemberTls before = tls.members().get();
        Files.writeString(directory.resolve("plain"), "Open\n");
        tls.look();
        assertThat(tls.members().get().plain()).isTrue();
        assertThat(tls.members().get()).as("connections are made anew").isNotSameAs(before);
    }
}
