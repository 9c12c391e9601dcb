/** Measures the load of members and groups, as input for rebalancing and for scaling the pool. */
package dev.tepui.storage.pool.member.load;
