/** Accesses the source of a migration with the AWS SDK, whose classes are loaded only when a source is opened. */
package dev.tepui.storage.feature.migration.source.sdk;
