/** The object store port: named objects that are written once and as a whole. */
package dev.tepui.storage.objectstore;
