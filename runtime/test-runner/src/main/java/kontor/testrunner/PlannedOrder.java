package kontor.testrunner;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/** Starts the classes of a test JVM in the order that the runner has planned. An {@code @Order} on a class takes precedence. */
public final class PlannedOrder implements ClassOrderer {
    /** The configuration parameter with the classes, separated by spaces. */
    static final String CLASSES = "kontor.test.order";

    @Override
    public void orderClasses(ClassOrdererContext context) {
        var planned =
                List.of(context.getConfigurationParameter(CLASSES).orElse("").split(" ", -1));
        context.getClassDescriptors()
                .sort(Comparator.comparingInt((ClassDescriptor test) ->
                        planned.indexOf(test.getTestClass().getName())));
        new OrderAnnotation().orderClasses(context);
    }
}
