/** The object store on Google Cloud Storage. */
package dev.tepui.storage.objectstore.gcs;
