package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.stored.SentMessages;
import dev.tepui.storage.stored.SentMessages.Exchange;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that this version decodes the membership messages of released versions and would send the same ones. */
class SentMemberMessagesTest {
    private static final int CLOCK = 32;
    private static final int DISK = 33;

    static List<Exchange> exchanges() {
        return SentMessages.beginningWith(MessageKind.WHO.code(), MessageKind.RELEASE.code());
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void shouldDecodeAndReproduceTheMessages(Exchange exchange) {
        assertThat(MemberMessage.Request.decode(exchange.request()).encode()).isEqualTo(exchange.request());
        assertThat(MemberMessage.Response.decode(exchange.response()).encode()).isEqualTo(exchange.response());
    }

    @Test
    void shouldAcceptClockAndDiskRequests() {
        assertThat(SentMessages.beginningWith(CLOCK, CLOCK))
                .isNotEmpty()
                .allMatch(exchange -> Arrays.equals(exchange.request(), MessageKind.CLOCK.withoutBody())
                        && exchange.response().length == Long.BYTES);
        assertThat(SentMessages.beginningWith(DISK, DISK))
                .isNotEmpty()
                .allMatch(exchange -> Arrays.equals(exchange.request(), MessageKind.SHORTAGES.withoutBody())
                        && exchange.response().length == 1);
    }
}
