/** Imports, exports and bulk puts. Start with {@link ImportExportFeature}. */
package dev.tepui.storage.feature.importexport;
