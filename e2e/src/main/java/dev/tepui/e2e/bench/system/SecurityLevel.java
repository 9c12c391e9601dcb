package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.RequestSigner;
import dev.tepui.e2e.pool.SelfSignedCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The security features enabled on the members. Each level includes the previous ones. */
public enum SecurityLevel {
    OPEN("none"),
    SIGNATURES("signatures"),
    /** What the operator gives a pool by default. Its clients connect without TLS. */
    DEFAULT("+ mTLS between members"),
    ENCRYPTION("+ encryption at rest"),
    TLS("+ TLS for clients");

    private static final int HOSTS = 254;
    private static final int PLAIN_PORT = 8000;
    private static final int TLS_PORT = 8443;

    private final String title;

    SecurityLevel(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns the client port. */
    int port() {
        return this == TLS ? TLS_PORT : PLAIN_PORT;
    }

    /** The environment of a pool's members for their addresses, which {@code settings} override. */
    Function<List<String>, Map<String, String>> with(Map<String, String> settings, Path directory) {
        return addresses -> {
            Map<String, String> environment = prepare(directory, addresses);
            environment.putAll(settings);
            return environment;
        };
    }

    /**
     * Writes the files that members need into a directory, and returns the environment variables that point to them.
     */
    private Map<String, String> prepare(Path directory, List<String> addresses) {
        Map<String, String> environment = new TreeMap<>();
        if (compareTo(SIGNATURES) >= 0) {
            environment.put("TEPUI_ACCESS_FILE", write(directory.resolve("access.json"), """
                    {"authentication": "Required", "keys": [{"id": "%s", "secret": "%s"}]}
                    """.formatted(
                            RequestSigner.KEY_ID, RequestSigner.SECRET)));
        }
        if (compareTo(ENCRYPTION) >= 0) {
            byte[] key = new byte[32];
            Arrays.fill(key, (byte) 7);
            write(directory.resolve("encryption/key-1"), Base64.getEncoder().encodeToString(key));
            environment.put(
                    "TEPUI_ENCRYPTION_DIR", directory.resolve("encryption").toString());
        }
        if (compareTo(DEFAULT) >= 0) {
            // The whole subnet, for the members that a pool adds later.
            String subnet = addresses.getFirst().replaceFirst("[0-9]+$", "");
            List<String> names = IntStream.rangeClosed(1, HOSTS)
                    .mapToObj(host -> "ip:" + subnet + host)
                    .toList();
            String certificate = SelfSignedCertificate.createIn(directory.resolve("tls"), names)
                    .toString();
            environment.put("TEPUI_TLS_DIR", certificate);
            environment.put("TEPUI_MEMBER_TLS_DIR", certificate);
        }
        return environment;
    }

    private static String write(Path file, String content) {
        try {
            // Running members read it while another one starts.
            if (!Files.exists(file)) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, content);
            }
            return file.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
