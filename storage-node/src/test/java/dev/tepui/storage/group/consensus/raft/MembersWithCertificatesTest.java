package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnections;
import dev.tepui.storage.group.consensus.raft.transport.PoolIdentity;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests mTLS between members, from enabling it through CA rotation to disabling it. */
@Timeout(240)
@IntegrationTest
class MembersWithCertificatesTest {
    private static final String[] HOSTS = {"127.0.10.1", "127.0.10.2", "127.0.10.3"};

    @TempDir
    Path directory;

    private final Map<Pool.Member, NodeTls> tls = new HashMap<>();
    private final TestCa ca = new TestCa("members");
    private final TestCa other = new TestCa("members");
    private Path files;
    private Pool pool;

    @BeforeEach
    void prepare() throws IOException {
        files = directory.resolve("tls");
        ca.issue(HOSTS).write(files, TestCa.bundle(ca));
        // Few entries are kept, so that a member that has missed some gets a snapshot.
        pool = new Pool(directory, 3, 1, 50);
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    private void certify(Pool.Member member) {
        NodeTls own = new NodeTls(new NodeTls.Locations(null, files, null), member.ip());
        tls.put(member, own);
        member.pool = new PoolIdentity("pool", () -> "pool-id", own.members());
    }

    private void startWithCertificates() {
        pool.members.forEach(this::certify);
        pool.startAll();
        pool.putMany(0, 0, 10);
    }

    private void restart(Pool.Member member) {
        pool.kill(member);
        pool.start(member, pool.addresses());
        pool.awaitEqualContent(0);
    }

    private void inspectFiles() {
        tls.values().forEach(NodeTls::poll);
    }

    private void awaitRenewal() {
        await().atMost(Pool.PATIENCE)
                .until(() -> pool.running().stream()
                        .peek(member -> member.consensus.renewConnections())
                        .flatMap(member -> member.consensus.connections())
                        .flatMap(MemberConnections::outdated)
                        .findAny()
                        .isEmpty());
    }

    @Test
    void shouldRotateTheCaWithoutLosingAnything() throws Exception {
        startWithCertificates();
        TestCa next = new TestCa("members");
        try (Load load = new Load()) {
            use(ca.issue(HOSTS), ca, next);
            use(next.issue(HOSTS), ca, next);
            use(next.issue(HOSTS), next);
            load.finish();
        }
    }

    private void use(TestCa.Issued issued, TestCa... trusted) throws IOException {
        issued.write(files, TestCa.bundle(trusted));
        inspectFiles();
        awaitRenewal();
    }

    @Test
    void shouldEnableAndDisableTlsInARunningPool() throws Exception {
        pool.startAll();
        Files.writeString(files.resolve("plain"), "Open");
        for (Pool.Member member : pool.members) {
            certify(member);
            restart(member);
            pool.put(0, "certified", member.address);
        }
        awaitRenewal();
        assertThat(pool.members)
                .allSatisfy(
                        member -> assertThat(member.consensus.plaintextPeers()).isEmpty());
        Files.writeString(files.resolve("plain"), "Closed");
        inspectFiles();
        awaitRenewal();
        assertRejected(frame());
        pool.put(0, "closed", "yes");
        // The member catches up with a Raft snapshot.
        Pool.Member away = pool.follower(0);
        pool.kill(away);
        pool.putMany(0, 0, 200);
        pool.start(away, pool.addresses());
        pool.awaitEqualContent(0);
        Files.writeString(files.resolve("plain"), "Open");
        inspectFiles();
        for (Pool.Member member : pool.members) {
            member.pool = Pool.IDENTITY;
            restart(member);
            pool.put(0, "plain again", member.address);
        }
    }

    @Test
    void shouldRejectPeersWithoutACertificateOfThisPool() throws Exception {
        startWithCertificates();
        assertRejected(frame());
        Pool.Member unknownPeer = pool.follower(0);
        assertUnrecognized(unknownPeer, other.issue(HOSTS), unknownPeer.ip());
        assertUnrecognized(unknownPeer, ca.issue("EC", Duration.ofHours(-1), HOSTS), unknownPeer.ip());
        assertUnrecognized(unknownPeer, ca.issue("127.0.99.1"), "127.0.99.1");
    }

    private void assertUnrecognized(Pool.Member unknownPeer, TestCa.Issued wrong, String name) throws IOException {
        pool.kill(unknownPeer);
        Path own = directory.resolve("stranger");
        wrong.write(own, TestCa.bundle(ca, other));
        NodeTls theirs = new NodeTls(new NodeTls.Locations(null, own, null), name);
        unknownPeer.pool = new PoolIdentity("pool", () -> "pool-id", theirs.members());
        pool.start(unknownPeer, pool.addresses());
        Pool.Member member = pool.leader(0);
        assertThat(member).isNotSameAs(unknownPeer);
        assertNotSent(unknownPeer, member);
        assertNotSent(member, unknownPeer);
        pool.put(0, "without", "him");
    }

    private static void assertNotSent(Pool.Member from, Pool.Member to) {
        assertThatThrownBy(() -> from.consensus
                        .messenger()
                        .send(to.address, new byte[1], Duration.ofSeconds(5))
                        .toCompletableFuture()
                        .get(20, TimeUnit.SECONDS))
                .hasCauseInstanceOf(Messenger.NotSentException.class);
    }

    /** Returns a keepalive of a member without TLS. */
    private static byte[] frame() {
        return new byte[] {1, 1, 0, 0, 1, 0, 0, 0, 1, 1, 0, 0, 0, 100, 0, 0, 0, 0, 0, 0, 0, 0};
    }

    private void assertRejected(byte[] message) throws IOException {
        Pool.Member member = pool.members.getFirst();
        try (Socket socket = new Socket(member.ip(), member.port)) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(message);
            InputStream in = socket.getInputStream();
            // A TLS alert at most.
            assertThat(in.readAllBytes()).hasSizeLessThan(20);
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }

    /**
     * Continuously sends messages and writes. Each message must arrive on the first attempt, and each write must be
     * present at the end. A busy machine may cause a leader change, but must not break these guarantees.
     */
    private final class Load implements AutoCloseable {
        private final CompletableFuture<Integer> written = new CompletableFuture<>();
        private volatile boolean stopped;

        Load() {
            Thread.ofPlatform().start(this::run);
        }

        private void run() {
            Messenger sender = pool.members.getFirst().consensus.messenger();
            pool.members.forEach(member -> member.consensus.messenger().handle(CompletableFuture::completedFuture));
            int count = 0;
            try {
                for (; !stopped || count < 20; count++) {
                    Pool.Member to = pool.members.get(1 + count % 2);
                    byte[] message = new byte[1 + count * 100];
                    assertThat(sender.send(to.address, message, Pool.PATIENCE)
                                    .toCompletableFuture()
                                    .join())
                            .isEqualTo(message);
                    pool.put(0, "load" + count, "written");
                }
                written.complete(count);
            } catch (RuntimeException | AssertionError failure) {
                written.completeExceptionally(failure);
            }
        }

        void finish() throws Exception {
            stopped = true;
            int count = written.get(60, TimeUnit.SECONDS);
            pool.awaitEqualContent(0);
            assertThat(pool.members.getFirst().machines.get(0).content())
                    .containsKeys(
                            IntStream.range(0, count).mapToObj(i -> "load" + i).toArray(String[]::new));
        }

        @Override
        public void close() {
            stopped = true;
            written.exceptionally(failure -> 0).join();
        }
    }
}
