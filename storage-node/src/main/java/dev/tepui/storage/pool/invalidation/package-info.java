/** Decides for how long the result of a read may be served from a cache. */
package dev.tepui.storage.pool.invalidation;
