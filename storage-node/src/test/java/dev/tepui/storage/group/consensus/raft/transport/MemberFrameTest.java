package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the frames that members of all releases exchange. */
class MemberFrameTest {
    private static final AppendEntriesRequest HEARTBEAT = AppendEntriesRequest.newBuilder()
            .setGroupId("g")
            .setServerId("s")
            .setPeerId("p")
            .setTerm(1)
            .setPrevLogTerm(2)
            .setPrevLogIndex(3)
            .setCommittedIndex(3)
            .build();

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static ByteBuf bytes(String hex) {
        return Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex));
    }

    @Test
    void shouldEncodeAnEnvelope() {
        MemberFrame frame = new MemberFrame(true, 7, new Envelope(Envelope.REQUEST, new byte[] {9}));

        assertThat(ByteBufUtil.hexDump(frame.encode(1_000)))
                .isEqualTo("01010001010000000701000003e80029000000000002"
                        + hex("dev.tepui.storage.consensus.raft.Envelope") + "0109");
    }

    @Test
    void shouldNameTheClassOfARaftMessage() {
        assertThat(ByteBufUtil.hexDump(new MemberFrame(true, 7, HEARTBEAT).encode(1_000)))
                .contains(hex("com.alipay.sofa.jraft.rpc.RpcRequests$AppendEntriesRequest") + "0a01671201731a017020");
    }

    @Test
    void shouldEncodeKeepalives() {
        assertThat(ByteBufUtil.hexDump(new MemberFrame(true, 7, null).encode(1)))
                .isEqualTo("01010000010000000701000000010000000000000000");
        assertThat(ByteBufUtil.hexDump(new MemberFrame(false, 7, null).encode(0)))
                .isEqualTo("0100000001000000070100000000000000000000");
    }

    @Test
    void shouldDecodeAFrameOnlyWhenItHasArrivedWhole() {
        AppendEntriesResponse response =
                AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build();
        for (MemberFrame frame : List.of(new MemberFrame(true, 7, HEARTBEAT), new MemberFrame(false, -1, response))) {
            ByteBuf arrived = Unpooled.buffer();
            for (byte next : ByteBufUtil.getBytes(frame.encode(1_000))) {
                assertThat(MemberFrame.decode(arrived)).isNull();
                arrived.writeByte(next);
            }

            assertThat(MemberFrame.decode(arrived)).isEqualTo(frame);
            assertThat(arrived.isReadable()).isFalse();
        }
    }

    /** Earlier releases send a serialized exception with an error status. */
    @Test
    void shouldSkipTheContentOfAnErrorResponse() {
        ByteBuf error = bytes("0100000201000000070100020001000000000002" + hex("Xyz"));

        assertThat(MemberFrame.decode(error)).isEqualTo(new MemberFrame(false, 7, null));
        assertThat(error.isReadable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0201",
                "0102",
                "01010001010000000701000003e80401000000000000",
                "01010001010000000701000003e80000040100000000",
                "01010001010000000701000003e80000000002000001",
                "01010001010000000701000003e800000000ffffffff"
            })
    void shouldRejectAnInvalidHeadBeforeItsContentArrives(String head) {
        assertThatThrownBy(() -> MemberFrame.decode(bytes(head))).isInstanceOf(CorruptedFrameException.class);
    }
}
