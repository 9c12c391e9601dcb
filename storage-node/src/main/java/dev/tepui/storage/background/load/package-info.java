/** Loads whole tables and global indexes in sorted runs. */
package dev.tepui.storage.background.load;
