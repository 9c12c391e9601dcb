package dev.tepui.storage.mounted.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager that presents the current certificate at each handshake, so that certificates can be rotated without a
 * restart. Thread-safe.
 */
public final class ReloadingKeyManager extends X509ExtendedKeyManager {
    private static final String[] NONE = {};

    /** Newest first. A handshake in progress may still request the previous credential by its alias. */
    private volatile List<Named> recent;

    private record Named(String name, TlsCredential credential) {}

    public ReloadingKeyManager(TlsCredential credential) {
        recent = List.of(new Named("0", credential));
    }

    public void use(TlsCredential next) {
        Named latest = recent.getFirst();
        recent = List.of(new Named(Integer.toString(Integer.parseInt(latest.name()) + 1), next), latest);
    }

    private String name(String keyType) {
        Named latest = recent.getFirst();
        return latest.credential().key().getAlgorithm().equals(keyType) ? latest.name() : null;
    }

    private TlsCredential named(String name) {
        return recent.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .map(Named::credential)
                .orElse(null);
    }

    @Override
    public X509Certificate[] getCertificateChain(String name) {
        TlsCredential credential = named(name);
        return credential == null ? null : credential.chain();
    }

    @Override
    public PrivateKey getPrivateKey(String name) {
        TlsCredential credential = named(name);
        return credential == null ? null : credential.key();
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return name(keyType);
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return name(keyType);
    }

    @Override
    public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return chooseClientAlias(keyTypes, issuers, null);
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return List.of(keyTypes).stream()
                .filter(type -> name(type) != null)
                .findFirst()
                .map(this::name)
                .orElse(null);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        String name = name(keyType);
        return name == null ? NONE : new String[] {name};
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return getServerAliases(keyType, issuers);
    }
}
