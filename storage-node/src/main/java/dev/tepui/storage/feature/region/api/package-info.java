/** The global table operations other than UpdateTable. */
package dev.tepui.storage.feature.region.api;
