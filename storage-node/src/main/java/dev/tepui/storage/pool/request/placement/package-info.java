/**
 * Request routing: which replication group owns a key, which nodes hold the group, and how a request reaches its
 * leader.
 */
package dev.tepui.storage.pool.request.placement;
