package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.item.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RunnerStateCodecTest {
    @Test
    void shouldReadVersion1() {
        Segment halfway = new Segment(new Bytes(new byte[] {9}), 300, false);
        RunnerState state = new RunnerState(
                "i",
                new Bytes(new byte[] {7}),
                new RunnerState.Copy("e", List.of(halfway, new Segment(null, 2, true))),
                true,
                false,
                new RunnerState.Verification("t", List.of(halfway), Segment.START, 4),
                new RunnerState.Unapplied(5, List.of()),
                LateChanges.NONE);

        Bytes stored = bytes("010101690101070101016502010109ac020000020101000101017401010109ac02000000000405");

        assertThat(RunnerStateCodec.decode(stored)).isEqualTo(state);
    }

    @Test
    void shouldReadTheRecordsOfUnappliedWritesInVersion2() {
        RunnerState state = RunnerState.START.withUnapplied(3, List.of("a", "b", "a"));

        Bytes stored = bytes("02000000010000030201610162");

        assertThat(RunnerStateCodec.decode(stored)).isEqualTo(state);
    }

    @Test
    void shouldDropTheItemKeysThatEarlierReleasesStored() {
        Bytes stored = RunnerStateCodec.encode(RunnerState.START.withUnapplied(2, List.of("{\"id\":{\"S\":\"a\"}}")));

        assertThat(RunnerStateCodec.decode(stored)).isEqualTo(RunnerState.START.withUnapplied(2, List.of()));
    }

    private static Bytes bytes(String hex) {
        return new Bytes(HexFormat.of().parseHex(hex));
    }

    private static RunnerState withSums(KeySums sums) {
        return RunnerState.START.withVerification(
                new RunnerState.Verification(null, List.of(), Segment.START, 0, new Segment(null, 6, true), sums));
    }

    @Test
    void shouldKeepItsStoredLayout() {
        RunnerState state = withSums(KeySums.ZERO.minus(List.of(new long[] {9L << 48 | 3})))
                .withLate(LateChanges.NONE.arrivedAt(7).readTo(8).withUnapplied(2, List.of("a")));

        Bytes stored = RunnerStateCodec.encode(state);

        assertThat(HexFormat.of().formatHex(stored.array()))
                .isEqualTo("0300000001000100000000000001000601020002fffffffd0000070802010161");
        assertThat(RunnerStateCodec.decode(stored)).isEqualTo(state);
    }

    @Test
    void shouldStoreTheSumsOfAllSlicesUnlessTheStreamNeedsTheSpace() {
        long[] digests =
                LongStream.range(0, 65_536).map(slice -> slice << 48 | 1).toArray();
        RunnerState state = withSums(KeySums.ZERO.plus(List.of(digests)));
        RunnerState crowded = state.withStream(new Bytes(new byte[900_000]));

        assertThat(RunnerStateCodec.decode(RunnerStateCodec.encode(state))).isEqualTo(state);
        assertThat(RunnerStateCodec.decode(RunnerStateCodec.encode(crowded))).isEqualTo(crowded.withoutSums());
    }

    @Test
    void shouldStartUnverifiedWithoutAPosition() {
        RunnerState start = RunnerStateCodec.decode(null);

        assertThat(start.unverified()).isTrue();
        assertThat(RunnerStateCodec.decode(RunnerStateCodec.encode(start))).isEqualTo(start);
    }
}
