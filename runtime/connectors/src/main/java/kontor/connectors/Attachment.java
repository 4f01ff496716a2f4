package kontor.connectors;

import jakarta.activation.DataHandler;
import jakarta.activation.DataSource;
import jakarta.mail.MessagingException;
import jakarta.mail.Part;
import jakarta.mail.internet.ContentDisposition;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.ParameterList;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.NewFile;
import kontor.kernel.file.NoFiles;
import kontor.sdk.StoredFile;
import org.jspecify.annotations.Nullable;

/** A file as a part of a mail. Its content is read while the mail is sent. */
record Attachment(FileStore files, StoredFile.About about) implements DataSource {
    /** Returns the attachments of a delivery, during a call of the connector. */
    static List<Attachment> of(@Nullable List<StoredFile> attached) {
        if (attached == null) {
            return List.of();
        }
        var files = FileStore.CURRENT.orElse(NoFiles.GIVEN);
        return attached.stream().map(file -> readable(files, file.id())).toList();
    }

    // Content that is missing would otherwise show only in the middle of the mail.
    private static Attachment readable(FileStore files, String id) {
        try (var _ = files.open(id)) {
            return new Attachment(files, files.about(id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    MimeBodyPart part() throws MessagingException {
        var part = new MimeBodyPart();
        part.setDataHandler(new DataHandler(this));
        part.setHeader("Content-Type", getContentType());
        var name = new ParameterList();
        name.set("filename", getName(), StandardCharsets.UTF_8.name());
        part.setHeader("Content-Disposition", new ContentDisposition(Part.ATTACHMENT, name).toString());
        // Any other encoding lets a server change the ends of lines.
        part.setHeader("Content-Transfer-Encoding", "base64");
        return part;
    }

    @Override
    public InputStream getInputStream() {
        return files.open(about.id());
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        throw new IOException("a stored file never changes");
    }

    // MIME allows no Base64 for these two, and the library would parse them.
    @Override
    public String getContentType() {
        var type = about.type();
        return type.startsWith("multipart/") || type.startsWith("message/") ? "application/octet-stream" : type;
    }

    @Override
    public String getName() {
        return NewFile.saved(about.name());
    }
}
