/** An object store backed by S3 or an S3-compatible service. */
package dev.tepui.storage.objectstore.s3;
