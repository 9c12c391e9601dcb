/** Live migration from DynamoDB. Start with {@link MigrationFeature}. */
package dev.tepui.storage.feature.migration;
