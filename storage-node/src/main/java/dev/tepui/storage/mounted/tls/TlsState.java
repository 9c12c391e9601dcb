package dev.tepui.storage.mounted.tls;

import java.util.List;

/**
 * The certificates that a node uses for new connections.
 *
 * @param api for the API and admin ports; null if they are plaintext
 * @param members for connections between members; null if they are plaintext
 * @param operator for calls to the operator; null if the default CAs are trusted
 */
public record TlsState(Use api, Use members, Use operator) {
    /**
     * The files in use for one purpose, and any failure to load newer ones.
     *
     * @param certificate SHA-256 of {@code tls.crt}; null if the files only verify peers
     * @param ca SHA-256 of {@code ca.crt}; null if there is none
     * @param expiresAtSeconds when the certificate expires, in epoch seconds; 0 if there is none
     * @param plain whether plaintext connections are also accepted
     * @param plainTo the members to which there currently are plaintext connections
     * @param failure why the current files are not in use; null if they are
     */
    public record Use(
            String certificate,
            String ca,
            long expiresAtSeconds,
            Boolean plain,
            List<String> plainTo,
            String failure) {}
}
