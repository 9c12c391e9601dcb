/** The core's view of other regions: the link through which table operations reach them. */
package dev.tepui.storage.pool.control.region;
