package dev.tepui.storage.mounted.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.certificates.TestCa.Issued;
import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.testing.IntegrationTest;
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

/** Tests how a node loads and reloads its TLS files. */
@IntegrationTest
class NodeTlsTest {
    private static final String HOST = "default-a-0.default-members.shop.svc";
    private static final String ALL_MEMBERS = "*.default-members.shop.svc";

    @TempDir
    Path directory;

    private final TestCa ca = new TestCa("members");

    private NodeTls api() {
        return new NodeTls(new NodeTls.Locations(directory, null, null), HOST);
    }

    private NodeTls members() {
        return new NodeTls(new NodeTls.Locations(null, directory, null), HOST);
    }

    private static TlsState.Use apiState(NodeTls tls) {
        return tls.state(List.of()).api();
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA"})
    void shouldUseTheCurrentFiles(String algorithm) throws IOException {
        ca.issue(algorithm, Duration.ofHours(1), "first").write(directory, "");
        NodeTls tls = api();
        TlsState.Use first = apiState(tls);
        String alias = tls.apiKey().chooseEngineServerAlias(algorithm, null, null);
        ca.issue(algorithm, Duration.ofHours(9), "second").write(directory, "");
        tls.poll();
        assertThat(apiState(tls).certificate())
                .isNotEqualTo(first.certificate())
                .hasSize(64);
        assertThat(apiState(tls).expiresAtSeconds() - first.expiresAtSeconds())
                .isBetween(8 * 3_600L - 60, 8 * 3_600L + 60);
        assertThat(name(tls, tls.apiKey().chooseEngineServerAlias(algorithm, null, null)))
                .isEqualTo("CN=second");
        // A handshake in progress continues with the certificate that it started with.
        assertThat(name(tls, alias)).isEqualTo("CN=first");
    }

    /** The operator identifies members by this certificate, whatever names the API certificate has. */
    @Test
    void shouldPresentTheMemberCertificateOnTheAdminPort() throws IOException {
        ca.issue(ALL_MEMBERS).write(directory, TestCa.bundle(ca));
        NodeTls tls = members();
        String first = tls.adminKey().chooseEngineServerAlias("EC", null, null);
        ca.issue(ALL_MEMBERS, "localhost").write(directory, TestCa.bundle(ca));
        tls.poll();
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
    void shouldKeepLastValidCertificateWhileFilesAreInvalid() throws IOException {
        Issued good = ca.issue("good");
        good.write(directory, "");
        NodeTls tls = api();
        TlsState.Use used = apiState(tls);
        Files.writeString(directory.resolve("tls.key"), ca.issue("other").key());
        tls.poll();
        assertThat(apiState(tls)).as("maybe only half replaced").isEqualTo(used);
        tls.poll();
        assertThat(apiState(tls).certificate()).isEqualTo(used.certificate());
        assertThat(apiState(tls).failure()).isNotBlank();
        Files.delete(directory.resolve("tls.crt"));
        tls.poll();
        tls.poll();
        assertThat(apiState(tls).failure()).contains("tls.crt");
        good.write(directory, "");
        tls.poll();
        assertThat(apiState(tls)).isEqualTo(used);
    }

    @Test
    void shouldNotStartWithoutTheConfiguredFiles() throws IOException {
        assertThatThrownBy(this::api).hasMessageContaining("TEPUI_TLS_DIR").hasMessageContaining("tls.crt");
        new Issued(ca.issue("one").certificate(), ca.issue("other").key()).write(directory, "");
        assertThatThrownBy(this::api).isInstanceOf(IllegalArgumentException.class);
        new Issued("nothing", "of use").write(directory, "");
        assertThatThrownBy(this::api).isInstanceOf(IllegalArgumentException.class);
        new Issued(ca.issue("one").certificate(), "of use").write(directory, "");
        assertThatThrownBy(this::api).hasMessageContaining("no unencrypted private key in tls.key");
        ca.issue(ALL_MEMBERS).write(directory, TestCa.bundle(new TestCa("stranger")));
        assertThatThrownBy(this::members).hasMessageContaining("TEPUI_MEMBER_TLS_DIR");
        ca.issue("*.other-members.shop.svc").write(directory, TestCa.bundle(ca));
        assertThatThrownBy(this::members).hasMessageContaining(HOST);
        ca.issue(ALL_MEMBERS).write(directory, TestCa.bundle(ca));
        Files.writeString(directory.resolve("plain"), "maybe");
        assertThatThrownBy(this::members).hasMessageContaining("Open or Closed");
    }

    /** The node can still serve alone, or with other members that have the same problem. */
    @Test
    void shouldStartWithExpiredCertificateButNotReloadAnExpiredOne() throws IOException {
        Issued expired = ca.issue("EC", Duration.ofHours(-1), ALL_MEMBERS);
        expired.write(directory, TestCa.bundle(ca));
        NodeTls tls = members();
        assertThat(tls.state(List.of()).members().expiresAtSeconds()).isLessThan(System.currentTimeMillis() / 1_000);
        ca.issue(ALL_MEMBERS).write(directory, TestCa.bundle(ca));
        tls.poll();
        String valid = tls.state(List.of()).members().certificate();
        expired.write(directory, TestCa.bundle(ca));
        tls.poll();
        tls.poll();
        assertThat(tls.state(List.of()).members().certificate()).isEqualTo(valid);
        assertThat(tls.state(List.of()).members().failure()).isNotBlank();
    }

    @Test
    void shouldAcceptOnlyMembers() throws IOException, SSLException {
        TestCa unknownPeer = new TestCa("stranger");
        MemberTls one = member(ca, ALL_MEMBERS, HOST);
        MemberTls other = member(ca, ALL_MEMBERS, "default-b-0.default-members.shop.svc");
        TlsSelfTest.run(one.clientEngine(other.host(), 8010), other.serverEngine());
        assertThatThrownBy(() -> TlsSelfTest.run(one.clientEngine("elsewhere.shop.svc", 8010), other.serverEngine()))
                .as("a name for which the certificate does not hold")
                .isInstanceOf(SSLException.class);
        MemberTls ofOtherPool = member(ca, "*.other-members.shop.svc", "other-a-0.other-members.shop.svc");
        assertThatThrownBy(() -> TlsSelfTest.run(ofOtherPool.clientEngine(other.host(), 8010), other.serverEngine()))
                .as("a member of another pool with the same CA")
                .isInstanceOf(SSLException.class);
        MemberTls foreign = member(unknownPeer, ALL_MEMBERS, HOST);
        assertThatThrownBy(() -> TlsSelfTest.run(foreign.clientEngine(other.host(), 8010), other.serverEngine()))
                .isInstanceOf(SSLException.class);
    }

    private MemberTls member(TestCa issuer, String names, String host) throws IOException {
        Path files =
                directory.resolve(issuer.certificate().getSubjectX500Principal().getName() + names + host);
        issuer.issue(names).write(files, TestCa.bundle(issuer));
        return new NodeTls(new NodeTls.Locations(null, files, null), host)
                .members()
                .get();
    }

    /** Otherwise the node would miss the next certificate, months later. */
    @Test
    void shouldKeepPollingAfterAFailure() throws IOException {
        ca.issue("one").write(directory, "");
        List<Runnable> scheduled = new ArrayList<>();
        Scheduler scheduler = new LocalScheduler() {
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
    void shouldReportWhetherPlaintextConnectionsAreAccepted() throws IOException {
        ca.issue(ALL_MEMBERS).write(directory, TestCa.bundle(ca));
        NodeTls tls = members();
        assertThat(tls.members().get().plain()).isFalse();
        MemberTls before = tls.members().get();
        Files.writeString(directory.resolve("plain"), "Open\n");
        tls.poll();
        assertThat(tls.members().get().plain()).isTrue();
        assertThat(tls.members().get()).as("connections are reopened").isNotSameAs(before);
    }
}
