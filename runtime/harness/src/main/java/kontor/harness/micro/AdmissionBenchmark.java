package kontor.harness.micro;

import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** An event is checked against its verb, and becomes a message. */
@State(Scope.Thread)
public class AdmissionBenchmark {
    private final Admission.Inbound event = Fixtures.inbound("01JBQ7Z5X8N4K2M6P9R3T1V0WY", "k17");

    /** One event of {@code track}. */
    @Benchmark
    public Message admit() {
        return Admission.admit(Fixtures.MODEL, event);
    }
}
