package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients of the API's TLS port. */
@Timeout(120)
@IntegrationTest
class ApiOverTlsTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path files;

    private final TestCa ca = new TestCa("clients");
    private NodeTls tls;
    private TestServer server;

    @BeforeEach
    void start() throws IOException {
        ca.issue(HOST).write(files, "");
        tls = new NodeTls(new NodeTls.Locations(files, null, null), HOST);
        server = new TestServer(ApiServerConfig.of(HOST, 0, 2).with(new TlsPort(0, tls.apiKey(), false)));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Sends one request on a new connection. */
    private int listTables(SSLContext client) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection)
                URI.create("https://" + HOST + ":" + server.server().ports().get(1) + "/")
                        .toURL()
                        .openConnection();
        connection.setSSLSocketFactory(client.getSocketFactory());
        connection.setRequestProperty("X-Amz-Target", "DynamoDB_20120810.ListTables");
        connection.setRequestProperty("Content-Type", "application/x-amz-json-1.0");
        connection.setRequestProperty("Connection", "close");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write("{}".getBytes(StandardCharsets.UTF_8));
        }
        return connection.getResponseCode();
    }

    @Test
    void shouldRotateCertificateAndCaWithoutAFailedRequest() throws Exception {
        TestCa next = new TestCa("clients");
        AtomicBoolean stopped = new AtomicBoolean();
        AtomicInteger responded = new AtomicInteger();
        List<Throwable> failures = new ArrayList<>();
        Thread load = Thread.ofPlatform().start(() -> {
            while (!stopped.get()) {
                try {
                    // A client that resumes a TLS session would not check the certificate.
                    assertThat(listTables(ca.trusted(next))).isEqualTo(200);
                    responded.incrementAndGet();
                } catch (IOException | AssertionError failure) {
                    failures.add(failure);
                    stopped.set(true);
                }
            }
        });
        ConditionFactory patiently = Awaitility.await().atMost(Duration.ofSeconds(60));
        for (int change = 1; change <= 4; change++) {
            (change % 2 == 0 ? ca : next)
                    .issue(change == 4 ? "RSA" : "EC", Duration.ofDays(1), HOST)
                    .write(files, "");
            tls.poll();
            int before = responded.get();
            patiently.until(() -> stopped.get() || responded.get() > before + 1);
        }
        stopped.set(true);
        load.join();
        assertThat(failures).isEmpty();
        next.issue(HOST).write(files, "");
        tls.poll();
        assertThat(listTables(next.trusted())).isEqualTo(200);
        assertThatThrownBy(() -> listTables(ca.trusted())).isInstanceOf(SSLException.class);
    }

    @Test
    void shouldKeepServingWhileSomeClientsUseAnotherProtocol() throws Exception {
        SSLContext client = ca.trusted();
        try (Socket silent = new Socket(HOST, server.server().ports().get(1));
                Socket plain = new Socket(HOST, server.server().ports().get(1));
                SSLSocket old = (SSLSocket) client.getSocketFactory()
                        .createSocket(HOST, server.server().ports().get(1))) {
            plain.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            old.setEnabledProtocols(new String[] {"TLSv1.2"});
            old.startHandshake();
            assertThat(old.getSession().getCipherSuite()).isEqualTo("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
            assertThat(silent.isConnected()).isTrue();
            assertThat(listTables(client)).isEqualTo(200);
            assertThat(new String(plain.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .doesNotContain("HTTP");
        }
    }
}
