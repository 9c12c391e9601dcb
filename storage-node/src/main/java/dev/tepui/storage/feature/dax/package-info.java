/** The DAX protocol and its cache. Start with {@link DaxFeature}. */
package dev.tepui.storage.feature.dax;
