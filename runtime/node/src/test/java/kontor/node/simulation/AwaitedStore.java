package kontor.node.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.Store;

/** A store whose calls have ended when they return, so that its threads decide nothing about the order of events. */
public final class AwaitedStore {
    private AwaitedStore() {}

    public static Store of(Store store) {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, arguments) -> {
                    try {
                        var result = method.invoke(store, arguments);
                        return result instanceof CompletionStage<?> stage ? ended(stage) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static CompletionStage<?> ended(CompletionStage<?> stage) {
        var future = stage.toCompletableFuture();
        future.handle((_, _) -> true).join();
        return future;
    }
}
