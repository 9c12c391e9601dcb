/**
 * The port through which the SDK's operations create, change and delete tables: via the operator in a cluster, or
 * directly in the catalogue without one.
 */
package dev.tepui.storage.pool.control.provisioning;
