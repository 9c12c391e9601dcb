/** The object store on Azure Blob Storage. */
package dev.tepui.storage.archive.objectstore.azure;
