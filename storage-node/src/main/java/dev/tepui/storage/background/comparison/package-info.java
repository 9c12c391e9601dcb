/** Compares the replicas of each group, and reports those that differ from the majority. */
package dev.tepui.storage.background.comparison;
