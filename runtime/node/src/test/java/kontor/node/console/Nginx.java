package kontor.node.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import kontor.node.access.Caller;
import kontor.testkit.FreePorts;
import kontor.testkit.tools.TestTools;

/** A real nginx with the manual's block. It serves a folder, and a node under {@code /kontor}, over HTTP/1.1. */
final class Nginx implements AutoCloseable {
    private final int port = FreePorts.one();
    private final Process process;

    Nginx(Path folder, Path pages, int nodePort) throws IOException {
        var block = Pattern.compile("(?s)```nginx\n(.*?)```")
                .matcher(Files.readString(Path.of("../../docs/http.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid;
                events {}
                http {
                    access_log off;
                    client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                    types { text/html html; text/javascript js; }
                    server { listen 127.0.0.1:%d; root "%s"; %s }
                }
                """.formatted(
                        port, pages, block.replace("8080", Integer.toString(nodePort))));
        var log = folder.resolve("nginx.log");
        process = TestTools.installed()
                .process("nginx", "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Caller.await(() -> Files.exists(folder.resolve("nginx.pid")) || !process.isAlive());
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
