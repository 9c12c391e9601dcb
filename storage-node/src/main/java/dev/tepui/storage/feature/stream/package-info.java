/** DynamoDB Streams. Start with {@link StreamFeature}. */
package dev.tepui.storage.feature.stream;
