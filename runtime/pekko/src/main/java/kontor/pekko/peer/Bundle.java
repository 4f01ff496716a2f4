package kontor.pekko.peer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Several {@link PeerMessage}s in one frame. Each is JSON by itself, so that one that cannot be read is lost alone.
 *
 * @param sender the serialized actor at which the sending node receives bundles
 * @param deployment the number of the sender's deployment, which the receiver must have reached before it reads the messages
 * @param messages the messages, in the order in which they were sent
 */
public record Bundle(String sender, long deployment, List<byte[]> messages) {
    public byte[] bytes() {
        var parts = new ArrayList<>(List.of(sender.getBytes(StandardCharsets.UTF_8)));
        parts.addAll(messages);
        var out = ByteBuffer.allocate(Long.BYTES
                + parts.stream().mapToInt(part -> Integer.BYTES + part.length).sum());
        out.putLong(deployment);
        parts.forEach(part -> out.putInt(part.length).put(part));
        return out.array();
    }

    public static Bundle of(byte[] bytes) {
        var in = ByteBuffer.wrap(bytes);
        long deployment = in.getLong();
        var sender = new String(part(in), StandardCharsets.UTF_8);
        var messages = new ArrayList<byte[]>();
        while (in.hasRemaining()) {
            messages.add(part(in));
        }
        return new Bundle(sender, deployment, messages);
    }

    private static byte[] part(ByteBuffer in) {
        var part = new byte[in.getInt()];
        in.get(part);
        return part;
    }
}
