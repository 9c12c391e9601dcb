/** Limits where in the object store imports and exports can read and write. */
package dev.tepui.storage.objectstore.confined;
