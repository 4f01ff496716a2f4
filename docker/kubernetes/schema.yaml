# Creates the keyspace and the tables, or upgrades them to this version's format. Its pod template cannot be changed: delete the Job
# before you apply a new image.
apiVersion: batch/v1
kind: Job
metadata:
  name: kontor-schema
  namespace: kontor
  labels:
    app.kubernetes.io/name: kontor
    app.kubernetes.io/component: schema
spec:
  backoffLimit: 10
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kontor
        app.kubernetes.io/component: schema
    spec:
      serviceAccountName: kontor
      automountServiceAccountToken: false
      restartPolicy: OnFailure
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: schema
          image: kontor-examples
          args: ["schema"]
          envFrom:
            - configMapRef:
                name: kontor-config
          env:
            - name: KONTOR_CASSANDRA_USER
              valueFrom:
                secretKeyRef:
                  name: kontor-secrets
                  key: cassandra-user
            - name: KONTOR_CASSANDRA_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: kontor-secrets
                  key: cassandra-password
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: data
              mountPath: /var/lib/kontor
            - name: cassandra-tls
              mountPath: /run/secrets/kontor-cassandra
              readOnly: true
      volumes:
        - name: cassandra-tls
          secret:
            secretName: kontor-cassandra-tls
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        - name: data
          emptyDir:
            sizeLimit: 256Mi
