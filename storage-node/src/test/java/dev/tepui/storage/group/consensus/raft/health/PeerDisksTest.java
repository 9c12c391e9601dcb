package dev.tepui.storage.group.consensus.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.DiskHealth.State;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class PeerDisksTest {
    @Test
    void shouldKeepItsWireFormat() {
        DiskHealth health = new DiskHealth(State.STALLED, 3_000);

        Envelope response = PeerDisks.response(health);

        assertThat(Envelope.DISK_HEALTH).isEqualTo((byte) 10);
        assertThat(HexFormat.of().formatHex(response.encode())).isEqualTo("03020000000000000bb8");
        assertThat(PeerDisks.parse(response)).isEqualTo(health);
    }

    @Test
    void shouldCountNoFailureAsAReport() {
        assertThat(PeerDisks.parse(Envelope.text(Envelope.REJECTED, "unknown kind of message 10")))
                .isNull();
        assertThat(PeerDisks.parse(new Envelope(Envelope.REPLY, new byte[1]))).isNull();
        assertThat(PeerDisks.parse(null)).isNull();
    }
}
