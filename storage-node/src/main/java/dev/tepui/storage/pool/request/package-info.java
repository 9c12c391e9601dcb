/** The path of an item request through a member: admission, capacity, protection, and routing to a leader. */
package dev.tepui.storage.pool.request;
