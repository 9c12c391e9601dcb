/** Inspects the source table of a live migration, and computes its manifest and estimate. */
package dev.tepui.cli.migration;
