package dev.tepui.e2e.scenario;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.tepui.e2e.process.MissingToolException;
import dev.tepui.e2e.process.SystemTool;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SearchPath;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Servers outside the cluster, whose certificate is from a private CA, and tinyproxy in front of them. One server
 * issues tokens like Microsoft Entra, and accepts every other request that comes from the proxy.
 */
final class OutsideWorld implements AutoCloseable {
    static final String POD_TOKEN = "the-token-of-the-pod";

    /** Only 127.0.0.1 bypasses a proxy. */
    private static final String HOST = "127.0.0.2";

    private static final String PROXY_HOST = "127.0.0.3";
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final char[] PASSWORD = "changeit".toCharArray();

    private final Path directory;
    private final int proxyPort = Ports.allocate();
    private final Set<String> paths = ConcurrentHashMap.newKeySet();
    private final AtomicInteger logins = new AtomicInteger();
    private final List<ChildProcess> processes = new ArrayList<>();
    private final SSLContext tls;
    private final HttpsServer server;

    OutsideWorld(Path directory) throws IOException, GeneralSecurityException {
        this.directory = directory;
        tls = issueCertificate();
        server = HttpsServer.create(new InetSocketAddress(HOST, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", this::handle);
        server.start();
    }

    private SSLContext issueCertificate() throws IOException, GeneralSecurityException {
        SystemTool.run("env", "--chdir=" + directory, "bash", "-ec", """
                new="openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1"
                $new -subj /CN=private-ca -keyout ca.key -out ca.crt
                $new -subj /CN=outside -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key \\
                  -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:%s
                openssl pkcs12 -export -in tls.crt -inkey tls.key -out keys.p12 -passout pass:changeit
                """.formatted(HOST));
        KeyStore store = KeyStore.getInstance(directory.resolve("keys.p12").toFile(), PASSWORD);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    void startProxy() {
        Path program =
                SearchPath.find("tinyproxy").orElseThrow(() -> new MissingToolException("tinyproxy is not installed"));
        SystemTool.runWithInput(
                "Port %d\nListen %s\nBind %s\nTimeout 60\nLogLevel Connect\nLogFile \"proxy.log\"\n"
                        .formatted(proxyPort, PROXY_HOST, PROXY_HOST),
                "tee",
                directory.resolve("proxy.conf").toString());
        start(
                List.of(program.toString(), "-d", "-c", "proxy.conf"),
                Map.of(),
                new InetSocketAddress(PROXY_HOST, proxyPort));
    }

    /** Returns the endpoint of the account {@code tepui}, which has the container {@code backups}. */
    URI startAzurite() throws IOException, InterruptedException {
        Path program = ProjectFiles.find().root().resolve("storage-node/target/azurite/node_modules/.bin/azurite-blob");
        int port = Ports.allocate();
        start(
                List.of(
                        program.toString(),
                        "--blobHost=" + HOST,
                        "--blobPort=" + port,
                        "--inMemoryPersistence",
                        "--disableTelemetry",
                        "--oauth=basic",
                        "--cert=tls.crt",
                        "--key=tls.key"),
                Map.of("AZURITE_ACCOUNTS", "tepui:a2V5"),
                new InetSocketAddress(HOST, port));
        URI account = URI.create("https://" + HOST + ":" + port + "/tepui");
        HttpRequest create = HttpRequest.newBuilder(URI.create(account + "/backups?restype=container"))
                .headers("Authorization", "Bearer " + accessToken(), "x-ms-version", "2023-11-03")
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            HttpResponse<String> response = client.send(create, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 201) {
                throw new IOException("cannot create the container: " + response.body());
            }
        }
        return account;
    }

    private void start(List<String> command, Map<String, String> environment, InetSocketAddress address) {
        ChildProcess process =
                ChildProcess.start(command, environment, directory, directory.resolve(address.getPort() + ".log"));
        processes.add(process);
        process.awaitUntil(command.getFirst() + " listens", () -> accepts(address), PATIENCE);
    }

    private static boolean accepts(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address);
            return true;
        } catch (IOException starting) {
            return false;
        }
    }

    /** The number of tokens that have been issued. */
    int logins() {
        return logins.get();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
            String path = exchange.getRequestURI().getPath();
            boolean isLogin = path.endsWith("/oauth2/v2.0/token");
            if (!exchange.getRemoteAddress().getAddress().getHostAddress().equals(PROXY_HOST)
                    || isLogin && !request.contains(POD_TOKEN)) {
                exchange.sendResponseHeaders(403, -1);
                return;
            }
            paths.add(path);
            logins.addAndGet(isLogin ? 1 : 0);
            byte[] body = (isLogin
                            ? "{\"token_type\": \"Bearer\", \"expires_in\": 3600, \"access_token\": \"" + accessToken()
                                    + "\"}"
                            : "")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, isLogin ? body.length : -1);
            exchange.getResponseBody().write(body);
        }
    }

    /** Azurite checks the claims, but not the signature. */
    private static String accessToken() {
        long now = Instant.now().getEpochSecond();
        String claims =
                "{\"aud\": \"https://storage.azure.com\", \"iss\": \"https://sts.windows.net/tenant/\", \"iat\":"
                        + " %d, \"nbf\": %d, \"exp\": %d}".formatted(now - 60, now - 60, now + 3_600);
        return encode("{\"alg\": \"RS256\"}") + "." + encode(claims) + "." + encode("unsigned");
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    String proxy() {
        return "http://" + PROXY_HOST + ":" + proxyPort;
    }

    String url() {
        return "https://" + HOST + ":" + server.getAddress().getPort();
    }

    Path caFile() {
        return directory.resolve("ca.crt");
    }

    /** The paths of the requests that have arrived through the proxy. */
    Set<String> paths() {
        return paths;
    }

    String proxyLog() throws IOException {
        return Files.readString(directory.resolve("proxy.log"));
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
        server.stop(0);
    }
}
