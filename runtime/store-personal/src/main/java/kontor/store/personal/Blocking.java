package kontor.store.personal;

import java.util.concurrent.Executor;

/** This package blocks, on virtual threads of its own: keys are files, and encrypting a write may require reading rows first. */
final class Blocking {
    static final Executor THREADS = Thread::startVirtualThread;

    private Blocking() {}
}
