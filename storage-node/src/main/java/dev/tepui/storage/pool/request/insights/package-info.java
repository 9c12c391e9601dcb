/** Contributor Insights: counts the traffic of partition keys on each member, and merges the members' counts. */
package dev.tepui.storage.pool.request.insights;
