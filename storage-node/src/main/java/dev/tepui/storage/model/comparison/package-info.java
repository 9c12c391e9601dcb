/** The values and decisions of the comparison of a group's replicas; pure. */
package dev.tepui.storage.model.comparison;
