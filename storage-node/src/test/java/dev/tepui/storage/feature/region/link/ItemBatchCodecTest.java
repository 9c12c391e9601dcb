package dev.tepui.storage.feature.region.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ItemBatchCodecTest {
    private static final ItemBatch BATCH = new ItemBatch(
            "orders",
            "id",
            List.of(
                    new RegionalItem(
                            new Bytes(new byte[] {1, 2}),
                            new Bytes(new byte[] {3}),
                            new VersionTimestamp(300, 1, "eu-west-1")),
                    new RegionalItem(new Bytes(new byte[] {4}), null, VersionTimestamp.FIRST)));

    /** The released format, which other regions send. */
    private static final String CONTENT = "066f7264657273" + "026964" + "02" + "020102" + "010103" + "ac0201"
            + "0965752d776573742d31" + "0104" + "00" + "0000" + "00";

    @Test
    void shouldKeepItsFormat() {
        assertThat(HexFormat.of().formatHex(ItemBatchCodec.content(BATCH).toByteArray()))
                .isEqualTo(CONTENT);
        // The headers of a Zstandard frame and of an uncompressed block.
        assertThat(ItemBatchCodec.decode(HexFormat.of().parseHex("0124" + "28b52ffd2024210100" + CONTENT)))
                .isEqualTo(BATCH);
    }

    @Test
    void shouldRejectASmallMessageOfTooManyOrTooLargeItems() {
        RegionalItem deleted = BATCH.items().getLast();
        RegionalItem large = new RegionalItem(deleted.key(), new Bytes(new byte[2 << 20]), VersionTimestamp.FIRST);
        byte[] many = ItemBatchCodec.encode(new ItemBatch("orders", "id", Collections.nCopies(100_001, deleted)));
        byte[] oversized = ItemBatchCodec.encode(new ItemBatch("orders", "id", List.of(large)));

        assertThatThrownBy(() -> ItemBatchCodec.decode(many)).hasMessageContaining("the limit is 100000");
        assertThatThrownBy(() -> ItemBatchCodec.decode(oversized)).hasMessageContaining("Item size has exceeded");
    }

    /** Any missing or altered byte may cause an EncodingException, but no other exception. */
    @Test
    void shouldRejectCorruptInput() {
        byte[] whole = ItemBatchCodec.encode(BATCH);
        assertThat(ItemBatchCodec.decode(whole)).isEqualTo(BATCH);
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> ItemBatchCodec.decode(part)).isInstanceOf(EncodingException.class);
        }
        for (int place = 0; place < whole.length; place++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] other = whole.clone();
                other[place] ^= (byte) (1 << bit);
                try {
                    ItemBatchCodec.decode(other);
                } catch (EncodingException expected) {
                    assertThat(expected).hasMessageNotContaining("null");
                }
            }
        }
    }
}
