# For callers: only nodes that are ready. Put an Ingress or a Gateway with TLS in front.
apiVersion: v1
kind: Service
metadata:
  name: kontor
  namespace: kontor
  labels:
    app.kubernetes.io/name: kontor
spec:
  selector:
    app.kubernetes.io/name: kontor
    app.kubernetes.io/component: node
  ports:
    - name: http
      port: 8080
      targetPort: http
---
# For the nodes: a DNS name for each, whether it is ready or not, because it must be reached in order to join.
apiVersion: v1
kind: Service
metadata:
  name: kontor-headless
  namespace: kontor
  labels:
    app.kubernetes.io/name: kontor
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kontor
    app.kubernetes.io/component: node
  ports:
    - name: cluster
      port: 25520
      targetPort: cluster
