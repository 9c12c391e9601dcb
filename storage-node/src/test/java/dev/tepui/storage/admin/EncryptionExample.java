package dev.tepui.storage.admin;

import dev.tepui.storage.group.encryption.KeyRing;
import java.util.List;

/** The encryption state of a node during a key rotation. */
final class EncryptionExample {
    private EncryptionExample() {}

    static EncryptionState state() {
        return new EncryptionState(
                new KeyRing.State("key-2 (bb2af133c37769a7)", List.of("key-1"), "key-3 has 5 bytes"), 40);
    }
}
