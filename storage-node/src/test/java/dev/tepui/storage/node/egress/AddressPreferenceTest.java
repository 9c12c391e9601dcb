package dev.tepui.storage.node.egress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressPreferenceTest {
    private static final String PROPERTY = "java.net.preferIPv6Addresses";

    @TempDir
    private Path tables;

    private final Properties system = new Properties();

    /** 0000FEA9 is the link-local network. */
    @ParameterizedTest
    @CsvSource({", eth0, true", "0000FEA9, eth0, true", "00000000, eth0,", "00000000, lo,", ", lo,"})
    void shouldPreferIpv6OnlyWhenItHasTheOnlyDefaultRoute(String ipv4, String ipv6Interface, String expected)
            throws IOException {
        writeRoutes(ipv4, ipv6Interface);

        AddressPreference.apply(tables, system);

        assertThat(system.getProperty(PROPERTY)).isEqualTo(expected);
    }

    @Test
    void shouldKeepTheChoiceOfTheUser() throws IOException {
        writeRoutes(null, "eth0");
        system.setProperty(PROPERTY, "system");

        AddressPreference.apply(tables, system);

        assertThat(system.getProperty(PROPERTY)).isEqualTo("system");
    }

    @Test
    void shouldChangeNothingWithoutRoutingTables() throws IOException {
        AddressPreference.apply(tables, system);

        assertThat(system).isEmpty();
    }

    private void writeRoutes(String ipv4DestinationOrNull, String ipv6Interface) throws IOException {
        String ipv4 = ipv4DestinationOrNull == null ? "" : "eth0\t" + ipv4DestinationOrNull + "\t00000000\t0001\n";
        Files.writeString(tables.resolve("route"), "Iface\tDestination\tGateway \tFlags\n" + ipv4);
        Files.writeString(
                tables.resolve("ipv6_route"),
                "%1$s 00 %1$s 00 %1$s 00000400 00000002 00000000 00000003 %2$8s\n"
                        .formatted("0".repeat(32), ipv6Interface));
    }
}
