/** The operations for backups and point-in-time recovery, one class each. */
package dev.tepui.storage.feature.backup.api;
