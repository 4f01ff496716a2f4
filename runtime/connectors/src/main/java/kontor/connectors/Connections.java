package kontor.connectors;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.ConnectionPool;
import okhttp3.EventListener;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Response;
import okio.Buffer;

/**
 * How the connectors use OkHttp's connections. OkHttp trusts one that was idle for less than ten seconds, and resends the
 * request if that fails; but a request with a body may have taken effect. So a connection is checked before each use, and a body
 * is sent once.
 */
public final class Connections {
    /** With OkHttp's five, most of many simultaneous calls to one service would open a connection, and pay for its handshake. */
    private static final int MOST_IDLE = 128;

    private static final int IDLE_MINUTES = 5;

    private Connections() {}

    /** Returns the builder, set up in this way. */
    public static OkHttpClient.Builder careful(OkHttpClient.Builder builder) {
        return builder.connectionPool(new ConnectionPool(MOST_IDLE, IDLE_MINUTES, TimeUnit.MINUTES))
                // Racing the addresses would take a platform thread for each connection that is being opened.
                .fastFallback(false)
                .socketFactory(new ChannelSockets())
                .addInterceptor(Connections::once)
                .addInterceptor(Connections::onAnOpenConnection);
    }

    private static Response once(Interceptor.Chain chain) throws IOException {
        var request = chain.request();
        var body = request.body();
        if (body == null || body.isOneShot()) {
            return chain.proceed(request);
        }
        var bytes = new Buffer();
        body.writeTo(bytes);
        return chain.proceed(request.newBuilder()
                .method(request.method(), new OneShot(bytes.readByteArray(), body.contentType()))
                .build());
    }

    // Each repetition has closed a connection of the pool, so they come to an end.
    private static Response onAnOpenConnection(Interceptor.Chain chain) throws IOException {
        var check = new IdleCheck();
        chain.call().addEventListener(check);
        while (true) {
            try {
                return chain.proceed(chain.request());
            } catch (IOException e) {
                if (!check.hasClosed || check.hasWritten) {
                    throw e;
                }
                check.hasClosed = false;
            }
        }
    }

    /** Closes a pooled connection that the other side has given up, so that the call fails before it writes anything. */
    private static final class IdleCheck extends EventListener {
        private boolean isNew;
        private boolean hasClosed;
        private boolean hasWritten;

        @Override
        public void requestHeadersStart(Call call) {
            hasWritten = true;
        }

        @Override
        public void connectStart(Call call, InetSocketAddress address, Proxy proxy) {
            isNew = true;
        }

        // A connection of HTTP/2 has a thread that reads it, and so notices its end.
        @Override
        public void connectionAcquired(Call call, Connection connection) {
            var isPooledHttp1 = !isNew
                    && (connection.protocol() == Protocol.HTTP_1_1 || connection.protocol() == Protocol.HTTP_1_0);
            isNew = false;
            // What follows a written request is a redirect without a body, which OkHttp repeats by itself.
            if (isPooledHttp1 && !hasWritten && !isSilent(connection.socket())) {
                hasClosed = true;
                close(connection.socket());
            }
        }

        // Whatever comes before a request is the end of the stream, or a farewell such as 408.
        private static boolean isSilent(Socket socket) {
            try {
                // OkHttp makes the sockets to a SOCKS proxy itself, without a channel.
                var channel = socket.getChannel();
                return channel == null
                        ? staysSilent(socket)
                        : socket.getInputStream().available() == 0 && hasNoInput(channel);
            } catch (IOException _) {
                return false;
            }
        }

        private static boolean hasNoInput(SocketChannel channel) throws IOException {
            channel.configureBlocking(false);
            try {
                return channel.read(ByteBuffer.allocate(1)) == 0;
            } finally {
                channel.configureBlocking(true);
            }
        }

        // The shortest timeout delays every call by more than a millisecond.
        private static boolean staysSilent(Socket socket) throws IOException {
            int timeout = socket.getSoTimeout();
            socket.setSoTimeout(1);
            try {
                var _ = socket.getInputStream().read();
                return false;
            } catch (SocketTimeoutException _) {
                return true;
            } finally {
                socket.setSoTimeout(timeout);
            }
        }

        private static void close(Socket socket) {
            try {
                socket.close();
            } catch (IOException _) {
                // It counts as closed all the same.
            }
        }
    }
}
