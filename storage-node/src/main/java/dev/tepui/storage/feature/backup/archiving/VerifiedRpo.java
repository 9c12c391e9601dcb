package dev.tepui.storage.feature.backup.archiving;

import java.util.List;

/**
 * The recovery point objective (RPO) of the tables with point-in-time recovery after a total loss of the pool,
 * according to the pool state that was last read back from the object store.
 *
 * @param seconds the greatest age that the recovery point has had since the state before that one; null if no table has
 *     a recovery point
 * @param unprotectedTables the tables that a successor could not restore at all
 */
public record VerifiedRpo(Long seconds, List<String> unprotectedTables) {}
