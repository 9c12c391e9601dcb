package dev.tepui.images;

/**
 * The CPU architecture that images are built on and for.
 *
 * @param architecture the name in image indexes
 * @param libraries a regular expression for its native libraries in the jars of RocksDB and Zstandard
 */
record Machine(String architecture, String libraries) {

    /** Returns this machine's architecture; throws if it is not supported. */
    static Machine current() {
        String name = System.getProperty("os.arch");
        return switch (name) {
            case "amd64", "x86_64" -> new Machine("amd64", "librocksdbjni-linux64.so|linux/amd64/.*");
            case "aarch64" -> new Machine("arm64", "librocksdbjni-linux-aarch64.so|linux/aarch64/.*");
            default -> throw new IllegalStateException("building images requires amd64 or aarch64, not " + name);
        };
    }
}
