/**
 * Protects the pool's disks from filling up. While too few members have space, only writes that need little of it are
 * accepted.
 */
package dev.tepui.storage.pool.request.protection;
