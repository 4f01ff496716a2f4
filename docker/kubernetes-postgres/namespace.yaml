apiVersion: v1
kind: Namespace
metadata:
  name: kontor
  labels:
    pod-security.kubernetes.io/enforce: restricted
