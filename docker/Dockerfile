# syntax=docker/dockerfile:1
# A Kontor node. From the root of the repository:
#   docker build -f docker/Dockerfile --target kontor -t kontor .     the node; add your business to it, see docs/operate/containers.md
#   docker build -f docker/Dockerfile -t kontor-examples .            the same with the example businesses

# Maven and a JDK 25 to build with; a Debian (glibc: SQLite and the embedding model are native libraries) to run on.
ARG BUILD_IMAGE=maven:3.10-eclipse-temurin-25
ARG BASE_IMAGE=debian:trixie-slim

# --- the installation as in the archive, and a Java runtime without the tools of a JDK
FROM ${BUILD_IMAGE} AS build
WORKDIR /src
COPY pom.xml ./
COPY runtime runtime
COPY business-examples business-examples
COPY conf conf
RUN --mount=type=cache,target=/root/.m2/repository \
    mvn -B -ntp -q -T2 -Dquick -Dmaven.test.skip package \
    && mkdir -p /out/businesses \
    && mv runtime/dist/target/kontor-*/ /out/kontor \
    && cp /out/kontor/business-examples/*/*.jar /out/businesses/
# SQLite's library for this machine's processor, so that a node need not unpack it.
RUN case "$(uname -m)" in x86_64) arch=x86_64 ;; aarch64) arch=aarch64 ;; *) echo "no library for $(uname -m)" >&2; exit 1 ;; esac \
    && cd /out/kontor/lib \
    && jar --extract --file kontor-node.jar "org/sqlite/native/Linux/$arch/libsqlitejdbc.so" \
    && mv "org/sqlite/native/Linux/$arch/libsqlitejdbc.so" . \
    && rm -r org
# jdeps sees neither a business with its libraries, nor services such as locales and character sets. So the runtime has all of
# Java SE, what libraries commonly use of the JDK, and what operators need (jcmd, recordings, agents).
RUN modules="$(jdeps --print-module-deps --ignore-missing-deps --multi-release 25 /out/kontor/lib/kontor-node.jar)" \
    && modules="$modules,java.se,java.smartcardio,jdk.charsets,jdk.localedata,jdk.crypto.cryptoki,jdk.security.auth,jdk.security.jgss" \
    && modules="$modules,jdk.dynalink,jdk.httpserver,jdk.naming.dns,jdk.naming.rmi,jdk.net,jdk.nio.mapmode,jdk.sctp,jdk.unsupported" \
    && modules="$modules,jdk.xml.dom,jdk.zipfs,jdk.jcmd,jdk.jfr,jdk.management,jdk.management.agent,jdk.management.jfr" \
    && jlink --add-modules "$modules" \
        --no-header-files --no-man-pages --generate-cds-archive --output /out/kontor/jre

# --- the node
FROM ${BASE_IMAGE} AS kontor
LABEL org.opencontainers.image.title="Kontor" \
    org.opencontainers.image.description="Runs businesses written as rules" \
    org.opencontainers.image.licenses="Apache-2.0"
# A new volume takes the owner of the folder that it is mounted on.
RUN groupadd --gid 10001 kontor \
    && useradd --uid 10001 --gid 10001 --home-dir /var/lib/kontor --no-create-home --shell /usr/sbin/nologin kontor \
    && install -d -o 10001 -g 10001 -m 0750 /var/lib/kontor \
    && install -d -o 10001 -g 10001 -m 0700 /var/lib/kontor-keys /var/lib/kontor-backup /var/lib/kontor-files /var/lib/kontor-sandbox \
    && install -d /opt/kontor/businesses /opt/kontor/cache
COPY --from=build /out/kontor/jre /opt/kontor/jre
COPY --from=build /out/kontor/lib /opt/kontor/lib
COPY --from=build /out/kontor/bin /opt/kontor/bin
COPY docker/image/healthcheck /opt/kontor/bin/
COPY conf/kontor.conf docker/image/java.options /opt/kontor/conf/
# The start-up cache: recorded with the example businesses, useful with any. kontor.conf is where earlier images had it, too.
RUN --mount=type=bind,from=build,source=/out/kontor/business-examples,target=/opt/kontor/business-examples \
    /opt/kontor/bin/kontor aot \
    && ln -s /opt/kontor/bin/kontor /usr/local/bin/kontor \
    && ln -s conf/kontor.conf /opt/kontor/kontor.conf
# Production: nothing is simulated, and it starts only with keys (KONTOR_HTTP_KEYS or http.keys-file). KONTOR_ENV=development is
# for experiments.
ENV KONTOR_ENV=production \
    KONTOR_HTTP_HOST=0.0.0.0 \
    KONTOR_HTTP_PORT=8080 \
    KONTOR_DATA=/var/lib/kontor/data \
    XDG_CACHE_HOME=/var/lib/kontor/cache \
    LANG=C.UTF-8
USER 10001:10001
WORKDIR /var/lib/kontor
VOLUME /var/lib/kontor
# HTTP; the cluster's own port (Artery), for other nodes only.
EXPOSE 8080 25520
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=6s --start-period=60s --retries=3 CMD ["/opt/kontor/bin/healthcheck"]
ENTRYPOINT ["/opt/kontor/bin/kontor"]
CMD ["run"]

# --- the node with the example businesses
FROM kontor AS examples
COPY --from=build /out/businesses /opt/kontor/businesses
