package dev.tepui.operator.observe;

/**
 * The volumes that a storage class can provide. Static volumes may name a class that does not exist.
 *
 * @param available the number of its static volumes that are available and large enough
 * @param isKnown false if the class has not been read, or the operator may not read it
 */
public record VolumeSupply(boolean classExists, int available, boolean isKnown) {
    public static final VolumeSupply DYNAMIC = new VolumeSupply(true, Integer.MAX_VALUE, true);
    public static final VolumeSupply UNKNOWN = new VolumeSupply(true, Integer.MAX_VALUE, false);
}
