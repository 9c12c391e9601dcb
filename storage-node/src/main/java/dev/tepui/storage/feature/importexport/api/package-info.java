/** The operations for imports, exports and bulk puts. */
package dev.tepui.storage.feature.importexport.api;
