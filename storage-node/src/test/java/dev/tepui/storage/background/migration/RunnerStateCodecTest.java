package dev.tepui.storage.background.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.Bytes;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunnerStateCodecTest {
    @Test
    void shouldKeepItsStoredLayout() {
        Segment halfway = new Segment(new Bytes(new byte[] {9}), 300, false);
        RunnerState state = new RunnerState(
                "i",
                new Bytes(new byte[] {7}),
                new RunnerState.Copy("e", List.of(halfway, new Segment(null, 2, true))),
                true,
                false,
                new RunnerState.Verification("t", List.of(halfway), Segment.START, 4),
                new RunnerState.Unapplied(5, List.of()));

        Bytes stored = RunnerStateCodec.encode(state);

        assertThat(HexFormat.of().formatHex(stored.array()))
                .isEqualTo("010101690101070101016502010109ac020000020101000101017401010109ac02000000000405");
        assertThat(RunnerStateCodec.decode(stored)).isEqualTo(state);
    }

    @Test
    void shouldStoreTheKeysOfUnappliedWritesInVersion2() {
        RunnerState state = RunnerState.START.withUnapplied(3, List.of("a", "b", "a"));

        Bytes stored = RunnerStateCodec.encode(state);

        assertThat(HexFormat.of().formatHex(stored.array())).isEqualTo("02000000010000030201610162");
        assertThat(RunnerStateCodec.decode(stored)).isEqualTo(state);
    }

    @Test
    void shouldStartUnverifiedWithoutAPosition() {
        RunnerState start = RunnerStateCodec.decode(null);

        assertThat(start.unverified()).isTrue();
        assertThat(RunnerStateCodec.decode(RunnerStateCodec.encode(start))).isEqualTo(start);
    }
}
