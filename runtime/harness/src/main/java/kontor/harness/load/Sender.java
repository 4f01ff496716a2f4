package kontor.harness.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Sends prepared requests from many threads, over connections that it keeps open. It takes less processor time than {@link Http}. */
public final class Sender implements AutoCloseable {
    private static final int PIECE = 2048;

    private final InetSocketAddress server;
    private final Deque<SocketChannel> idle = new ConcurrentLinkedDeque<>();

    /** It connects when it is used. */
    public Sender(InetSocketAddress server) {
        this.server = server;
    }

    /** Returns the status of the response. */
    public int send(byte[] request) throws IOException {
        var used = idle.pollFirst();
        if (used != null) {
            try {
                return exchange(used, request);
            } catch (IOException _) {
                // The server has closed it while it was idle.
            }
        }
        return exchange(SocketChannel.open(server).setOption(StandardSocketOptions.TCP_NODELAY, true), request);
    }

    private int exchange(SocketChannel channel, byte[] request) throws IOException {
        boolean reusable = false;
        try {
            channel.write(ByteBuffer.wrap(request));
            var response = new Response();
            var piece = ByteBuffer.allocate(PIECE);
            do {
                if (channel.read(piece.clear()) < 0) {
                    throw new EOFException(server + " has closed the connection without a response");
                }
            } while (!response.add(piece.flip()));
            int status = response.status();
            reusable = !response.closes();
            return status;
        } finally {
            if (reusable) {
                idle.addFirst(channel);
            } else {
                channel.close();
            }
        }
    }

    @Override
    public void close() {
        for (var channel : idle) {
            try {
                channel.close();
            } catch (IOException _) {
                // It counts as closed all the same.
            }
        }
    }
}
