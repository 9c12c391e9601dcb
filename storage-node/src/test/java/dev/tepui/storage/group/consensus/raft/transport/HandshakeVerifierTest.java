package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.Connection;
import dev.tepui.storage.group.consensus.raft.transport.Handshake.Self;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.property.Seed;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests which connections are accepted, based on their handshake. */
class HandshakeVerifierTest {
    private static final long DATA = 0x0102030405060708L;
    private static final String MEMBER = "a-0:8010";
    private static final Self SELF = new Self("orders", "uid-1", MEMBER, DATA);

    private final AtomicReference<String> poolId = new AtomicReference<>("uid-1");
    private final AtomicInteger version = new AtomicInteger(PoolVersion.NEWEST);
    private final HandshakeVerifier handshakeVerifier =
            new HandshakeVerifier(new PoolIdentity("orders", poolId::get), MEMBER, DATA);

    /** Keeps attributes. */
    private static final class FakeConnection implements Connection {
        private final Map<String, Object> attributes = new HashMap<>();

        @Override
        public Object getAttribute(String key) {
            return attributes.get(key);
        }

        @Override
        public void setAttribute(String key, Object value) {
            attributes.put(key, value);
        }

        @Override
        public Object setAttributeIfAbsent(String key, Object value) {
            return attributes.putIfAbsent(key, value);
        }

        @Override
        public void close() {}
    }

    private static Handshake handshake(String pool, String id, String member, long data) {
        return new Handshake(pool, id, member, data, "b-0:8010", 0);
    }

    private Envelope respond(Handshake handshake, Connection connection) {
        return handshakeVerifier.respond(handshake.encode(), connection);
    }

    @Test
    void shouldRejectAHandshakeForAnotherNode() {
        assertThat(handshake("orders", "uid-1", MEMBER, DATA).mismatchWith(SELF))
                .isNull();
        assertThat(handshake("orders", "", MEMBER, 0).mismatchWith(SELF)).isNull();
        assertThat(handshake("carts", "uid-1", MEMBER, DATA).mismatchWith(SELF))
                .isEqualTo("the recipient belongs to pool 'orders', not to 'carts'");
        assertThat(handshake("orders", "uid-2", MEMBER, DATA).mismatchWith(SELF))
                .isEqualTo("the recipient belongs to another pool named 'orders', with ID uid-1, not uid-2");
        assertThat(handshake("orders", "uid-1", "a-1:8010", DATA).mismatchWith(SELF))
                .isEqualTo("the recipient is member a-0:8010, not a-1:8010");
        assertThat(handshake("orders", "uid-1", MEMBER, 7).mismatchWith(SELF))
                .isEqualTo("member a-0:8010 no longer has its previous data");
    }

    @Test
    void shouldReturnItsDataIdentityAndAcceptMessagesAfterAHandshake() {
        FakeConnection connection = new FakeConnection();
        assertThat(handshakeVerifier.rejectionReason(connection)).isNotNull();

        Envelope response = respond(handshake("orders", "uid-1", MEMBER, 0), connection);

        assertThat(response.kind()).isEqualTo(Envelope.REPLY);
        assertThat(ByteBuffer.wrap(response.payload()).getLong()).isEqualTo(DATA);
        assertThat(handshakeVerifier.rejectionReason(connection)).isNull();
    }

    @Test
    void shouldRejectAMessageWithoutAHandshake() {
        FakeConnection connection = new FakeConnection();

        assertThat(handshakeVerifier.rejectionReason(connection)).isEqualTo("the sender has not sent a handshake");
    }

    /** Two pools of the same name are indistinguishable until their members are bootstrapped. */
    @Test
    void shouldVerifyAgainAfterBootstrap() {
        poolId.set("");
        FakeConnection right = new FakeConnection();
        FakeConnection wrong = new FakeConnection();
        FakeConnection unformed = new FakeConnection();
        respond(handshake("orders", "uid-1", MEMBER, 0), right);
        respond(handshake("orders", "uid-2", MEMBER, 0), wrong);
        respond(handshake("orders", "", MEMBER, 0), unformed);
        assertThat(handshakeVerifier.rejectionReason(wrong)).isNull();

        poolId.set("uid-1");

        assertThat(handshakeVerifier.rejectionReason(right)).isNull();
        assertThat(handshakeVerifier.rejectionReason(unformed)).isNull();
        assertThat(handshakeVerifier.rejectionReason(wrong)).contains("another pool");
    }

    @Test
    void shouldKeepTheWireFormat() {
        assertThat(handshake("p", "i", "m:1", DATA).encode())
                .containsExactly(
                        0, 1, 'p', 0, 1, 'i', 0, 3, 'm', ':', '1', 1, 2, 3, 4, 5, 6, 7, 8, 0, 8, 'b', '-', '0', ':',
                        '8', '0', '1', '0');
    }

    @Test
    void shouldRejectAMalformedHandshake() {
        byte[] whole = handshake("orders", "uid-1", MEMBER, DATA).encode();
        for (int length = 0; length < whole.length; length++) {
            assertRejects(Arrays.copyOf(whole, length));
        }
        Random random = new Random(Seed.of(HandshakeVerifierTest.class));
        for (int i = 0; i < 10_000; i++) {
            byte[] garbage = new byte[random.nextInt(100)];
            random.nextBytes(garbage);
            assertRejects(garbage);
        }
        byte[] longer = Arrays.copyOf(whole, whole.length + 5);
        assertThat(handshakeVerifier.respond(longer, new FakeConnection()).kind())
                .isEqualTo(Envelope.REPLY);
    }

    private void assertRejects(byte[] message) {
        FakeConnection connection = new FakeConnection();
        Envelope response = handshakeVerifier.respond(message, connection);
        assertThat(response.kind()).isEqualTo(Envelope.WRONG_RECIPIENT);
        assertThat(new String(response.payload(), StandardCharsets.UTF_8)).isNotEmpty();
        assertThat(handshakeVerifier.rejectionReason(connection)).isNotNull();
    }
}
