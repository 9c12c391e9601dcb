/** What the store, the Raft log and the keys offer to the member's scrubber. */
package dev.tepui.storage.group.scrub;
