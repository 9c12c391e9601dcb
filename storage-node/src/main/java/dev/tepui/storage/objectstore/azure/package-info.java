/** The object store on Azure Blob Storage. */
package dev.tepui.storage.objectstore.azure;
