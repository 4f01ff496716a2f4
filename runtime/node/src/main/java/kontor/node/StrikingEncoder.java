package kontor.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import kontor.kernel.provision.Secrets;

/** Strikes secrets from the lines of another encoder, whichever logger has written them. */
final class StrikingEncoder extends EncoderBase<ILoggingEvent> {
    private final Encoder<ILoggingEvent> lines;
    private final Secrets secrets;

    StrikingEncoder(Encoder<ILoggingEvent> lines, Secrets secrets) {
        this.lines = lines;
        this.secrets = secrets;
    }

    @Override
    public byte[] headerBytes() {
        return lines.headerBytes();
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        return secrets.struck(new String(lines.encode(event), UTF_8)).getBytes(UTF_8);
    }

    @Override
    public byte[] footerBytes() {
        return lines.footerBytes();
    }
}
