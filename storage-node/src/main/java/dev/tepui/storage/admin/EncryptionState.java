package dev.tepui.storage.admin;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.group.encryption.KeyRing;

/**
 * The file encryption state of a node.
 *
 * @param keys the pool's keys as known to the node
 * @param percent the share of its files that are encrypted
 */
public record EncryptionState(KeyRing.State keys, int percent) {
    NodeStatus.Encryption describe() {
        return new NodeStatus.Encryption(keys.current(), percent, keys.removable(), keys.problem());
    }
}
