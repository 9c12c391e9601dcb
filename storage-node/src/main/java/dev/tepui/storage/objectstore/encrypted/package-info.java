/** Client-side encryption of a pool's objects, for any object store implementation. */
package dev.tepui.storage.objectstore.encrypted;
