package kontor.sdk.spi;

import org.jetbrains.annotations.ApiStatus;

/** A resource as the runtime finds it in a field of a business. */
@ApiStatus.Internal
public interface EagerResource {
    /** Notes that a node will find this resource, and returns whether it is to be opened before its release takes traffic. */
    boolean register();

    /** Returns the class of the code that opens it. */
    Class<?> code();

    /** Returns the resource, and opens it if necessary. Needs a thread that is {@linkplain InsideStep inside a step}. */
    Object get();
}
