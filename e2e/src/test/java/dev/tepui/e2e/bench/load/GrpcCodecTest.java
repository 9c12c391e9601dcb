package dev.tepui.e2e.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GrpcCodecTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String HEADERS = "000001" + "0104" + "00000001" + "88";
    private static final String DATA = "000007" + "0000" + "00000001" + "0000000002" + "6869";
    private static final String PING = "000008" + "0600" + "00000000" + "0102030405060708";
    private static final String OK = "00000c" + "0105" + "00000001" + "00889acac8b21234da8f" + "0130";
    private static final String UNAVAILABLE = "00000d" + "0105" + "00000001" + "00889acac8b21234da8f" + "023134";

    private final GrpcCodec codec = new GrpcCodec("/test.Service/Method");

    @BeforeEach
    void startCall() {
        codec.encode(new byte[0]);
    }

    private int decode(String hex) throws IOException {
        return codec.decode(HEX.parseHex(hex), hex.length() / 2);
    }

    @Test
    void shouldDecodeAResponseThatArrivesByteByByte() throws IOException {
        byte[] response = HEX.parseHex(HEADERS + DATA + OK);

        for (int count = 0; count < response.length; count++) {
            assertThat(codec.decode(response, count)).isNegative();
        }

        assertThat(codec.decode(response, response.length)).isEqualTo(response.length);
        assertThat(codec.isSuccess()).isTrue();
        assertThat(codec.message()).isEqualTo("hi");
    }

    @Test
    void shouldEndTheResponseAtItsTrailers() throws IOException {
        assertThat(decode(HEADERS + DATA + OK + PING)).isEqualTo((HEADERS + DATA + OK).length() / 2);
    }

    @Test
    void shouldReportAnErrorStatusAfterAMessage() throws IOException {
        decode(HEADERS + DATA + UNAVAILABLE);

        assertThat(codec.isSuccess()).isFalse();
        assertThat(codec.outcome()).isEqualTo("grpc-status 14");
    }

    @Test
    void shouldFailACallWithoutAStatus() throws IOException {
        assertThat(decode(HEADERS + DATA + "000001" + "0105" + "00000001" + "be"))
                .isPositive();
        assertThat(codec.isSuccess()).isFalse();
    }

    @Test
    void shouldFailACallWithoutAMessage() throws IOException {
        assertThat(decode(HEADERS + OK)).isPositive();
        assertThat(codec.isSuccess()).isFalse();
    }

    @Test
    void shouldFailACallThatTheServerResets() throws IOException {
        assertThat(decode("000004" + "0300" + "00000001" + "00000007")).isPositive();
        assertThat(codec.isSuccess()).isFalse();
    }

    @Test
    void shouldAcknowledgeAPingWithTheNextRequest() throws IOException {
        decode(PING + HEADERS + DATA + OK);

        assertThat(HEX.formatHex(codec.encode(new byte[] {42})))
                .isEqualTo("000008" + "0601" + "00000000" + "0102030405060708"
                        + "000006" + "0104" + "00000003" + "8386c1c0bfbe"
                        + "000006" + "0001" + "00000003" + "0000000001" + "2a");
    }
}
