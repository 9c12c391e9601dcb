/** Stream sinks. Start with {@link SinkFeature}. */
package dev.tepui.storage.feature.sink;
