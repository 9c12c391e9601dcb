package dev.tepui.storage.mounted.tls;

import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.mounted.MountedFiles;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.http.TrustManagers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS keys and certificates of this node: for the API and admin ports, for mTLS between members, and the CAs that
 * verify the operator. Changed files apply to new connections within a few seconds.
 */
public final class NodeTls {
    private static final long POLL_MILLIS = 5_000;

    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";
    private static final String CAS = "ca.crt";
    private static final String PLAIN = "plain";

    /**
     * The file locations. Each is null if its environment variable is not set.
     *
     * @param api TEPUI_TLS_DIR
     * @param members TEPUI_MEMBER_TLS_DIR
     * @param operatorCas TEPUI_PROVISIONING_CA_FILE
     */
    public record Locations(Path api, Path members, Path operatorCas) {}

    private record Member(TlsCredential credential, MemberTls tls) {
        @Override
        public String toString() {
            return credential + ", " + tls;
        }
    }

    private final MountedFiles<TlsCredential> api;
    private final ReloadingKeyManager apiKey;
    private final MountedFiles<Member> members;
    private final ReloadingKeyManager memberKey;
    private final MountedFiles<X509ExtendedTrustManager> operator;
    private final String operatorFile;

    /**
     * Loads all files.
     *
     * @param host the host name under which other members reach this one
     * @throws IllegalArgumentException if any file is invalid
     */
    public NodeTls(Locations places, String host) {
        api = places.api() == null
                ? null
                : new MountedFiles<>(
                        "TEPUI_TLS_DIR", places.api(), List.of(CERTIFICATE, KEY, CAS), (files, latest) -> api(files));
        apiKey = api == null ? null : new ReloadingKeyManager(api.get());
        members = places.members() == null
                ? null
                : new MountedFiles<>(
                        "TEPUI_MEMBER_TLS_DIR",
                        places.members(),
                        List.of(CERTIFICATE, KEY, CAS, PLAIN),
                        (files, latest) -> member(files, host, latest));
        memberKey =
                members == null ? null : new ReloadingKeyManager(members.get().credential());
        Path file = places.operatorCas();
        operatorFile = file == null ? null : file.getFileName().toString();
        operator = file == null
                ? null
                : MountedFiles.of(
                        "TEPUI_PROVISIONING_CA_FILE",
                        file,
                        (files, latest) -> TrustManagers.of(MountedFiles.content(files, operatorFile)));
    }

    private static TlsCredential credential(Map<String, byte[]> files) throws Exception {
        return TlsCredential.of(MountedFiles.content(files, CERTIFICATE), MountedFiles.content(files, KEY));
    }

    /** Loads a key and a certificate and verifies that they match. */
    public static TlsCredential api(Map<String, byte[]> files) throws Exception {
        TlsCredential credential = credential(files);
        // The self-test trusts the certificate itself; which CAs clients trust is up to them.
        SSLContext context = context(
                new ReloadingKeyManager(credential), TrustManagers.of(MountedFiles.content(files, CERTIFICATE)));
        SSLEngine client = context.createSSLEngine();
        client.setUseClientMode(true);
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        TlsSelfTest.run(client, server);
        return credential;
    }

    private static Member member(Map<String, byte[]> files, String host, Member latest) throws Exception {
        TlsCredential credential = credential(files);
        String plain = new String(files.getOrDefault(PLAIN, new byte[0]), StandardCharsets.UTF_8).strip();
        if (!List.of("", "Closed", "Open").contains(plain)) {
            throw new IllegalArgumentException("plain must be Open or Closed, not '" + plain + "'");
        }
        MemberTls tls = new MemberTls(
                context(new ReloadingKeyManager(credential), TrustManagers.of(MountedFiles.content(files, CAS))),
                host,
                plain.equals("Open"));
        if (latest == null && isExpired(credential)) {
            // Peers reject it unless it is their own as well, but a node that does not start cannot serve any client.
            return new Member(credential, tls);
        }
        TlsSelfTest.run(tls.clientEngine(host, 0), tls.serverEngine());
        return new Member(credential, tls);
    }

    private static boolean isExpired(TlsCredential credential) {
        try {
            credential.certificate().checkValidity();
            return false;
        } catch (CertificateException expired) {
            return true;
        }
    }

    private static SSLContext context(KeyManager key, TrustManager trust) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {key}, new TrustManager[] {trust}, null);
        return context;
    }

    /**
     * Starts polling for changed files, because the kubelet replaces them while the node runs.
     *
     * @param afterwards called after each poll
     */
    public void watch(Scheduler scheduler, Runnable afterwards) {
        PeriodicTask.of("reload-tls", POLL_MILLIS, scheduler, () -> {
                    poll();
                    afterwards.run();
                })
                .startNow();
    }

    /** Reloads the files that have changed. */
    public void poll() {
        if (api != null) {
            TlsCredential before = api.get();
            api.poll();
            if (api.get() != before) {
                apiKey.use(api.get());
            }
        }
        if (members != null) {
            Member before = members.get();
            members.poll();
            if (members.get() != before) {
                memberKey.use(members.get().credential());
            }
        }
        if (operator != null) {
            operator.poll();
        }
    }

    /** Returns a key manager that always presents the latest API certificate, or null if the API port is plaintext. */
    public X509ExtendedKeyManager apiKey() {
        return apiKey;
    }

    /**
     * Returns the key manager for the admin port. It prefers the member certificate, which is valid for this member's
     * host name whatever names users choose for the API certificate.
     */
    public X509ExtendedKeyManager adminKey() {
        return memberKey == null ? apiKey : memberKey;
    }

    /** Returns the TLS settings between members. The supplier returns null if members use plaintext. */
    public Supplier<MemberTls> members() {
        return () -> members == null ? null : members.get().tls();
    }

    /** Returns a trust manager that trusts only the operator, or null if the default CAs verify the operator. */
    public X509ExtendedTrustManager operator() {
        return operator == null ? null : new ReloadingTrustManager(operator::get);
    }

    /**
     * Returns the certificates in use.
     *
     * @param plainTo the members to which connections are plaintext although this member has a certificate
     */
    public TlsState state(List<String> plainTo) {
        return new TlsState(
                api == null ? null : use(api, api.get(), null, List.of()),
                members == null
                        ? null
                        : use(
                                members,
                                members.get().credential(),
                                members.get().tls().plain(),
                                plainTo),
                operator == null
                        ? null
                        : new TlsState.Use(null, operator.hash(operatorFile), 0, null, List.of(), operator.failure()));
    }

    private static TlsState.Use use(
            MountedFiles<?> files, TlsCredential credential, Boolean plain, List<String> plainTo) {
        return new TlsState.Use(
                files.hash(CERTIFICATE),
                files.hash(CAS),
                expiresAt(credential).getEpochSecond(),
                plain,
                plainTo,
                files.failure());
    }

    private static Instant expiresAt(TlsCredential credential) {
        return credential.certificate().getNotAfter().toInstant();
    }
}
