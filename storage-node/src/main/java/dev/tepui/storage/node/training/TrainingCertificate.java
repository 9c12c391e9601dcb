package dev.tepui.storage.node.training;

import dev.tepui.storage.wire.http.TrustManagers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** The self-signed certificate of a training run. The JDK has no API to create one, so this class runs keytool. */
final class TrainingCertificate {
    private static final String ALIAS = "training";
    private static final String PASSWORD = "training";

    private TrainingCertificate() {}

    /**
     * Writes the files for {@code TEPUI_TLS_DIR} and {@code TEPUI_MEMBER_TLS_DIR} into a new directory.
     *
     * @return a factory for client sockets that trust the certificate
     */
    static SocketFactory create(Path directory, List<String> ipAddresses)
            throws IOException, InterruptedException, GeneralSecurityException {
        Path file = Files.createDirectories(directory).resolve("store.p12");
        runKeytool(file, ipAddresses);
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        String certificate = pem("CERTIFICATE", store.getCertificate(ALIAS).getEncoded());
        byte[] key = store.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded();
        Files.writeString(directory.resolve("tls.crt"), certificate);
        Files.writeString(directory.resolve("ca.crt"), certificate);
        Files.writeString(directory.resolve("tls.key"), pem("PRIVATE KEY", key));
        // A member without a certificate can then join.
        Files.writeString(directory.resolve("plain"), "Open");
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {TrustManagers.of(certificate.getBytes(StandardCharsets.UTF_8))}, null);
        return context.getSocketFactory();
    }

    private static void runKeytool(Path store, List<String> ipAddresses) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair -keyalg EC -groupname secp256r1 -validity 1 -ext bc=ca:true".split(" ")));
        command.addAll(List.of("-dname", "CN=training", "-ext", "san=ip:" + String.join(",ip:", ipAddresses)));
        command.addAll(List.of("-alias", ALIAS, "-keystore", store.toString(), "-storepass", PASSWORD));
        int exitCode = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (exitCode != 0) {
            throw new IOException("keytool failed with exit code " + exitCode);
        }
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(type, Base64.getMimeEncoder().encodeToString(content), type);
    }
}
