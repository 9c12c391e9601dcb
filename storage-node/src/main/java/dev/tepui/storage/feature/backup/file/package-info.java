/** The files of an archive: a table's items and changes in the object store. */
package dev.tepui.storage.feature.backup.file;
