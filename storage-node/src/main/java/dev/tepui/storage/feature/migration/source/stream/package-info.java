/** Follows all shards of a DynamoDB stream, parents before children, and detects lost records. */
package dev.tepui.storage.feature.migration.source.stream;
