/**
 * Reads the source of a live migration: a table and its stream at a DynamoDB-compatible endpoint, or an export in S3.
 * Only the package {@code sdk} uses the AWS SDK.
 */
package dev.tepui.storage.feature.migration.source;
