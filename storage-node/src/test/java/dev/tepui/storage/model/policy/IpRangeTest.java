package dev.tepui.storage.model.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpRangeTest {
    @ParameterizedTest
    @CsvSource({
        "010.0.0.0/08, 10.255.0.1, 8.0.0.1",
        "10.0.0.1, ::ffff:a00:1, ::a00:1",
        "::ffff:10.0.0.0/9, 10.127.0.0, 10.128.0.0",
        "fe80::%eth0/10, FEBF::1%unknown, fec0::1",
        "0.0.0.0/0, 255.255.255.255, ::1",
        "::/0, 1:2:3:4:5:6:7.8.9.10, 127.0.0.1"
    })
    void shouldContainOnlyTheAddressesWithItsPrefix(String range, String inside, String outside) {
        assertThat(IpRange.parse(range).contains(inside)).isTrue();
        assertThat(IpRange.parse(range).contains(outside)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1",
                "10.1",
                "1.2.3.256",
                "1.2.3.4.5",
                "1.2.3.4%eth0",
                "[::1]",
                "1:2",
                ":",
                "localhost",
                "::1/",
                "::1/129",
                "1.2.3.4/+8",
                "1.2.3.4/8/8"
            })
    void shouldRejectOtherText(String text) {
        assertThat(IpRange.isAddress(text)).isFalse();
        assertThatThrownBy(() -> IpRange.parse(text)).isInstanceOf(PolicyException.class);
    }
}
