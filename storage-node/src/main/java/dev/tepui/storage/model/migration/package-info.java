/** The replicated state of a live migration from a DynamoDB-compatible source, and its transitions. Pure. */
package dev.tepui.storage.model.migration;
