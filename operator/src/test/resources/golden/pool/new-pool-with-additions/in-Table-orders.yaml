# The Service for functions must not take the type LoadBalancer from the pool's Service template.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata: {name: orders, namespace: shop}
spec:
  streamSinks: [{name: mail, function: {}}]
