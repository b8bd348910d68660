package shop;

/** A library that caches the row of the {@link Database}. */
interface Library {
    String read();

    void evict();

    /** Runs a command that only this library has. */
    default String execute(String command, String argument) {
        throw new IllegalArgumentException("unknown command " + command);
    }
}
