# HTTP, which requires keys, is open to all; the cluster's port is open to nodes only.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kontor-nodes
  namespace: kontor
  labels:
    app.kubernetes.io/name: kontor
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kontor
      app.kubernetes.io/component: node
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - port: http
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: kontor
              app.kubernetes.io/component: node
      ports:
        - port: cluster
          protocol: TCP
