package kontor.testkit.memory;

import kontor.kernel.message.Wire;

/** Copies values through their JSON, so that the store returns exactly what a file would. */
final class Copies {
    private Copies() {}

    static <T> T of(T value, Class<? extends T> type) {
        return Wire.read(Wire.write(value, type), type);
    }
}
