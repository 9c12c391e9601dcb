/**
 * Runs live migrations: copies a source table, follows its stream, verifies the result, cuts over, and replicates
 * changes back to the source. See docs/decisions/migration.md.
 */
package dev.tepui.storage.feature.migration.runner;
