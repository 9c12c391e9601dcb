/** Lets another pool or account read one archive, so that it can restore a copy of a table. */
package dev.tepui.storage.feature.clone;
