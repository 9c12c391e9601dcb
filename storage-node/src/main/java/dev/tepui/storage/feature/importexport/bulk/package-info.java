/** The job of bulk puts, and its files in the object store. */
package dev.tepui.storage.feature.importexport.bulk;
