/** Background tasks for global tables: joining replicas, cross-region replication and anti-entropy. */
package dev.tepui.storage.feature.region.replication;
