/** The sorted runs in which whole tables and indexes are loaded. */
package dev.tepui.storage.model.load;
