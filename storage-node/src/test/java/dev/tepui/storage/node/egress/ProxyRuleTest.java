package dev.tepui.storage.node.egress;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyRuleTest {
    private final ProxyRule rule = new ProxyRule(
            URI.create("http://proxy.example.com:3128"),
            List.of("corp.example", ".lab.example", "*.test.example", "203.0.113.0/24", "2001:db8::1"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://bucket.s3.amazonaws.com/a",
                "http://example.com",
                "https://notcorp.example",
                "https://websvc.example",
                "https://198.51.100.1",
                "https://[2001:db8::2]",
                "https://172.32.0.1",
                "https://10.example.com"
            })
    void shouldUseTheProxy(URI uri) {
        assertThat(rule.select(uri))
                .extracting(Proxy::address)
                .containsExactly(InetSocketAddress.createUnresolved("proxy.example.com", 3128));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://receiver",
                "http://localhost:4318",
                "http://vault.security.svc:8200",
                "http://a.b.svc.cluster.local.",
                "http://a.b.svc.own.domain",
                "http://10.1.2.3",
                "http://[fd00::1]:80",
                "http://169.254.170.23/v1/credentials",
                "http://metadata.google.internal",
                "https://CORP.example",
                "https://a.corp.example",
                "https://lab.example",
                "https://a.test.example",
                "https://203.0.113.9",
                "https://[2001:db8::1]",
                "socket://broker.example.com:9092"
            })
    void shouldConnectDirectly(URI uri) {
        assertThat(rule.select(uri)).containsExactly(Proxy.NO_PROXY);
    }
}
