/** Reads and writes DynamoDB's import and export file formats, which move tables to and from AWS. */
package dev.tepui.storage.feature.importexport.format;
