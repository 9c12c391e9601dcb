/** The access of a live migration's runner to the catalogue and the groups, and the steps around its work. */
package dev.tepui.storage.feature.migration.session;
