package dev.tepui.images;

/**
 * The CPU architecture that images are built on and for.
 *
 * @param architecture the name in image indexes
 * @param rocksLibrary the file name of RocksDB's native library for it, in the rocksdbjni jar
 */
record Machine(String architecture, String rocksLibrary) {

    /** Returns this machine's architecture; throws if it is not supported. */
    static Machine current() {
        String name = System.getProperty("os.arch");
        return switch (name) {
            case "amd64", "x86_64" -> new Machine("amd64", "librocksdbjni-linux64.so");
            case "aarch64" -> new Machine("arm64", "librocksdbjni-linux-aarch64.so");
            default -> throw new IllegalStateException("building images requires amd64 or aarch64, not " + name);
        };
    }
}
