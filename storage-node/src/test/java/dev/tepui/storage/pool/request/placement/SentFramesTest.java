package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.command.ReadCodec;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.stored.SentMessages;
import dev.tepui.storage.stored.SentMessages.Exchange;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that this version decodes the router frames of released versions and would send the same bytes. */
class SentFramesTest {
    static List<Exchange> exchanges() {
        return SentMessages.beginningWith(MessageKind.READ_CONSISTENT.code(), MessageKind.BARRIER.code());
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void shouldDecodeAndReproduceTheFrames(Exchange exchange) {
        MessageKind kind = MessageKind.of(exchange.request());
        byte[] body = Frame.body(exchange.request());
        assertThat(Frame.request(kind, Frame.group(exchange.request()), again(kind, body)))
                .isEqualTo(exchange.request());

        Frame.Response response = Frame.parseResponse(exchange.response());
        byte[] responded = response.status() == Frame.Status.OK ? respondAgain(kind, response.body()) : response.body();
        assertThat(Frame.respond(response.status(), responded).encode()).isEqualTo(exchange.response());
    }

    private static byte[] again(MessageKind kind, byte[] body) {
        return switch (kind) {
            case BARRIER -> body;
            default -> ReadCodec.encode(ReadCodec.decodeRead(body));
        };
    }

    private static byte[] respondAgain(MessageKind kind, byte[] body) {
        return switch (kind) {
            case BARRIER -> body;
            default -> ReadCodec.encode(ReadCodec.decodeReadReply(body));
        };
    }

    @Test
    void shouldHaveRecordedFramesOfEveryKind() {
        Set<MessageKind> kinds = new HashSet<>();
        exchanges().forEach(exchange -> kinds.add(MessageKind.of(exchange.request())));
        assertThat(kinds)
                .containsExactlyInAnyOrder(MessageKind.READ_CONSISTENT, MessageKind.READ_EVENTUAL, MessageKind.BARRIER);
    }

    @Test
    void shouldKeepTheLayoutOfReportedTimes() {
        byte[] frame = HexFormat.of().parseHex("4200000001000000020000000300000004000000050000000678");

        Frame.Response response = Frame.parseResponse(frame);

        assertThat(response.status()).isEqualTo(Frame.Status.REJECTED);
        assertThat(response.times()).isEqualTo(new ForwardedTimes(1, 2, 3, 4, 5, 6));
        assertThat(response.text()).isEqualTo("x");
        assertThat(response.encode()).isEqualTo(frame);
    }
}
