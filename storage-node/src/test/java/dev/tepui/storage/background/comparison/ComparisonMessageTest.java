package dev.tepui.storage.background.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.comparison.RangeDigest;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.encoding.ComparisonCodec;
import dev.tepui.storage.model.item.Bytes;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Members of different releases exchange these bytes. */
class ComparisonMessageTest {
    private static final StateKey KEY = new StateKey("items", new Bytes(new byte[] {7}));

    @Test
    void shouldKeepTheBytesOfRequests() {
        Map<String, ComparisonMessage> messages = Map.of(
                "46ffffffffac02056974656d73010701",
                new ComparisonMessage.Digest(-1, 300, KEY, true),
                "4700000002ac02",
                new ComparisonMessage.Divergence(2, 300));

        messages.forEach((hex, message) -> {
            assertThat(HexFormat.of().formatHex(message.encode())).isEqualTo(hex);
            assertThat(ComparisonMessage.decode(message.encode())).isEqualTo(message);
        });
    }

    @Test
    void shouldKeepTheBytesOfADigest() {
        Bytes hash = new Bytes(new byte[] {9, 8});
        RangeDigest digest = new RangeDigest(StateKey.END, hash, new TreeMap<>(Map.of(KEY, hash)));

        byte[] bytes = ComparisonCodec.encode(digest);

        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("017e0002090801056974656d730107020908");
        assertThat(ComparisonCodec.decodeDigest(bytes)).isEqualTo(digest);
    }
}
