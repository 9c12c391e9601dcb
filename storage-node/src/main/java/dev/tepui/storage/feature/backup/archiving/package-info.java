/**
 * Archives tables to the object store for backups and point-in-time recovery, and deletes objects that are no longer
 * needed.
 */
package dev.tepui.storage.feature.backup.archiving;
