# The keys of persons: a small file for each, which all nodes and the backup share. The volume needs hard links, and must not cache that a
# file is missing (NFS: lookupcache=positive). Take no snapshots of it: they would keep the keys of forgotten persons.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: kontor-personal-keys
  namespace: kontor
  labels:
    app.kubernetes.io/name: kontor
spec:
  # Add a storageClassName unless the default class has this mode.
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 10Gi
