/** Global tables. Start with {@link RegionFeature}. */
package dev.tepui.storage.feature.region;
