package kontor.kernel.port;

import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Validation and similarity of embedding vectors, shared by all stores. */
public final class Vectors {
    /** The maximum number of components of a vector. */
    public static final int LONGEST = 8_192;

    private Vectors() {}

    /** Refuses (KON-3013) a vector that is too long or has a component that is not finite. */
    public static void check(float[] vector) {
        if (vector.length > LONGEST) {
            throw new KontorException(
                    Code.INVALID_EMBEDDING, "a vector of " + vector.length + " numbers; the limit is " + LONGEST);
        }
        for (float number : vector) {
            if (!Float.isFinite(number)) {
                throw new KontorException(
                        Code.INVALID_EMBEDDING, "a vector with " + number + " in it; its numbers must be finite");
            }
        }
    }

    /** Returns whether a vector has a direction, that is, a component other than zero. */
    public static boolean says(float[] vector) {
        for (float number : vector) {
            if (number != 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the unit vector in the same direction. A zero vector stays zero. */
    public static float[] unit(float[] vector) {
        double length = Math.sqrt(product(vector, vector));
        var unit = vector.clone();
        if (length > 0) {
            for (int i = 0; i < unit.length; i++) {
                unit[i] = (float) (vector[i] / length);
            }
        }
        return unit;
    }

    /** Returns the cosine similarity of two vectors with the same dimensions, or 0 if either is a zero vector. */
    public static double cosine(float[] a, float[] b) {
        double lengths = Math.sqrt(product(a, a)) * Math.sqrt(product(b, b));
        return lengths == 0 ? 0 : Math.clamp(product(a, b) / lengths, -1, 1);
    }

    private static double product(float[] a, float[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += (double) a[i] * b[i];
        }
        return sum;
    }
}
