# kubectl apply -k docker/kubernetes
# Needs a Cassandra 5 that kontor-config names, two buckets that kontor-backup names, a storage class for volumes that pods share (keys.yaml),
# an image in a registry of yours (below), and four Secrets, which are created with these commands
# so that no key is stored in a repository:
#   kubectl apply -f docker/kubernetes/namespace.yaml
#   kubectl -n kontor create secret generic kontor-secrets \
#     --from-literal=http-keys="operator=$(openssl rand -hex 16)" \
#     --from-literal=cassandra-user=kontor --from-literal=cassandra-password=...
# The access keys of the buckets, and the master key of the persons' keys (openssl rand -hex 32). Keep a copy of that elsewhere: no backup
# is restored without it.
#   kubectl -n kontor create secret generic kontor-backup --from-literal=KONTOR_PERSONAL_MASTER_KEY=... \
#     --from-literal=KONTOR_BACKUP_S3_ACCESS_KEY=... --from-literal=KONTOR_BACKUP_S3_SECRET_KEY=... \
#     --from-literal=KONTOR_FILES_S3_ACCESS_KEY=... --from-literal=KONTOR_FILES_S3_SECRET_KEY=...
# The authority that signed the certificates of Cassandra's nodes:
#   kubectl -n kontor create secret generic kontor-cassandra-tls --from-file=ca.crt=...
# The nodes' certificates for mutual TLS (one for all will do), created in a temporary folder:
#   keys="$(mktemp -d)"
#   openssl rand -hex 16 > "$keys/password"
#   keytool -genkeypair -alias kontor -keyalg EC -dname CN=kontor -validity 3650 \
#     -keystore "$keys/keystore.p12" -storepass:file "$keys/password"
#   keytool -exportcert -alias kontor -keystore "$keys/keystore.p12" -storepass:file "$keys/password" |
#     keytool -importcert -noprompt -alias kontor -keystore "$keys/truststore.p12" -storepass:file "$keys/password"
#   kubectl -n kontor create secret generic kontor-cluster-tls --from-file="$keys"
#   rm -r "$keys"
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kontor
resources:
  - namespace.yaml
  - config.yaml
  - services.yaml
  - schema.yaml
  - keys.yaml
  - nodes.yaml
  - backup.yaml
  - network.yaml
images:
  - name: kontor-examples
    newName: registry.example.com/kontor-examples
    newTag: 0.5.0
