package kontor.harness.load;

import java.net.InetSocketAddress;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a load, and their expected responses.
 *
 * @param requests the bytes of the request with a number; numbers count from 0 and are never used twice
 * @param status the status of a success
 * @param body tests the body of the response to the request with a number; null where the status is enough
 * @param forServer gives the requests for one server at the start of a load
 */
public record Traffic(
        LongFunction<byte[]> requests,
        int status,
        @Nullable BiPredicate<Long, String> body,
        Function<InetSocketAddress, LongFunction<byte[]>> forServer) {
    /** Traffic that is the same for all servers. */
    public Traffic(LongFunction<byte[]> requests, int status, @Nullable BiPredicate<Long, String> body) {
        this(requests, status, body, _ -> requests);
    }

    /** Traffic whose responses are judged by their status. */
    public Traffic(LongFunction<byte[]> requests, int status) {
        this(requests, status, null);
    }

    /** A number below a bound that looks random, and is the same for every contender. */
    public static long scatter(long number, long bound) {
        long mixed = (number + 1) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
        return Math.floorMod(mixed ^ (mixed >>> 32), bound);
    }
}
