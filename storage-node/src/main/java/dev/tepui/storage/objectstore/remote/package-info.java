/** What the object stores that are reached over HTTP have in common. */
package dev.tepui.storage.objectstore.remote;
