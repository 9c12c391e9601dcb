package dev.tepui.storage.feature.region.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.ItemVersionSummary;
import dev.tepui.storage.model.region.SliceDigests;
import dev.tepui.storage.model.region.VersionTimestamp;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the anti-entropy wire format, which pools of other releases read and which must never change. */
class AntiEntropyCodecTest {
    private static final Bytes PLACE = new Bytes(new byte[] {1, 2});

    private static void expect(AntiEntropyQuery question, String hex) {
        byte[] bytes = AntiEntropyCodec.encode(question);

        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(hex);
        assertThat(AntiEntropyCodec.decode(bytes)).isEqualTo(question);
    }

    @Test
    void shouldKeepTheBytesOfResponses() {
        SliceDigests slices = new SliceDigests();
        slices.add(PLACE, new VersionTimestamp(300, 1, "a"));
        byte[] sums = AntiEntropyCodec.encode(new AntiEntropyQuery.Sums(slices, PLACE));

        AntiEntropyQuery.Sums read = (AntiEntropyQuery.Sums) AntiEntropyCodec.decodeResponse(sums);

        assertThat(read.slices().sums()).isEqualTo(slices.sums());
        assertThat(read.next()).isEqualTo(PLACE);
        assertThat(HexFormat.of()
                        .formatHex(AntiEntropyCodec.encode(new AntiEntropyQuery.Missing(List.of(0, 300), List.of()))))
                .isEqualTo("0102" + "0200ac02");
        assertThat(AntiEntropyCodec.decodeResponse(new byte[] {1, 2, 1, 7}))
                .isEqualTo(new AntiEntropyQuery.Missing(List.of(7), List.of()));
    }

    @Test
    void shouldKeepTheBytesOfComparisonsOfContent() {
        long digest = new ContentDigest().of(new byte[] {'a', 'b', 'c'});
        ItemVersionSummary item = new ItemVersionSummary(PLACE, VersionTimestamp.FIRST, true, digest);
        AntiEntropyQuery.Missing response =
                new AntiEntropyQuery.Missing(List.of(7), List.of(new AntiEntropyQuery.Conflict(3, digest)));

        expect(new AntiEntropyQuery.Sum("t", "id", 300, null), "0150" + "0174026964" + "ac0200");
        expect(new AntiEntropyQuery.Sum("t", "id", 300, PLACE), "0150" + "0174026964" + "ac0201020102");
        expect(
                new AntiEntropyQuery.Find("t", "id", List.of(item)),
                "0151" + "0174026964" + "01020102" + "00000001" + "ba7816bf8f01cfeb");
        assertThat(HexFormat.of().formatHex(AntiEntropyCodec.encode(response)))
                .isEqualTo("0151" + "0107" + "0103" + "ba7816bf8f01cfeb");
        assertThat(AntiEntropyCodec.decodeResponse(AntiEntropyCodec.encode(response)))
                .isEqualTo(response);
    }

    @Test
    void shouldReportAnUnknownVersionOrKind() {
        assertThatThrownBy(() -> AntiEntropyCodec.decode(new byte[] {2, 1}))
                .isInstanceOf(EncodingException.class)
                .hasMessage("this release does not support anti-entropy messages of version 2 and kind 1");
    }
}
