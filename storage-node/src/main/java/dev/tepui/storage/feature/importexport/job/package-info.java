/** Jobs that export tables to files in users' buckets and import tables from them. */
package dev.tepui.storage.feature.importexport.job;
