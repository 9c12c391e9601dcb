/** Changes to tables and to the other records of the catalogue. */
package dev.tepui.storage.pool.control;
