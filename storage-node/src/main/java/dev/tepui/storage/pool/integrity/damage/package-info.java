/** The durable record of the damage that a member has found on its volume. */
package dev.tepui.storage.pool.integrity.damage;
