/** Shows the changes of a table from its archive, and undoes those of a period. */
package dev.tepui.storage.feature.undo;
