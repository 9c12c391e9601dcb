/** An object store backed by a directory, such as a volume that all members of a pool mount. */
package dev.tepui.storage.objectstore.directory;
