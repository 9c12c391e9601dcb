package dev.tepui.storage.feature.dax.cbor;

/** A CBOR value with its semantic tag. Tagged numbers are decoded as numbers instead. */
public record TaggedValue(int tag, Object value) {}
