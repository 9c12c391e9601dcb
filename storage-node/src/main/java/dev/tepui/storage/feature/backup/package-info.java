/** Backups, point-in-time recovery and restores. Start with {@link BackupFeature}. */
package dev.tepui.storage.feature.backup;
