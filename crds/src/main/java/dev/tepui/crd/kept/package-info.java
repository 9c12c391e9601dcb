/** The objects through which the operator lists kept tables and backups, and the plugin purges them. Pure. */
package dev.tepui.crd.kept;
