/** Ends the keeping of deleted tables and backups: at the end of their term, or when a volume needs the space. */
package dev.tepui.storage.background.deletion;
