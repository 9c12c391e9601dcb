# Runs the function's Lambda image. Each pod handles one batch at a time, and needs no Service and no port.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: vote-counter
spec:
  selector:
    matchLabels: {app: vote-counter}
  template:
    metadata:
      labels: {app: vote-counter}
    spec:
      containers:
        - name: function
          image: registry.example.com/vote-counter:1.0
          envFrom:
            - secretRef: {name: votes-vote-counter-runtime} # AWS_LAMBDA_RUNTIME_API, which delivers the events
            - secretRef: {name: default-credentials} # the access key with which the handler writes its results
          resources:
            limits: {memory: 512Mi}
          env:
            - name: AWS_LAMBDA_FUNCTION_MEMORY_SIZE # AWS's images size their heap by it
              valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
            - {name: AWS_ENDPOINT_URL_DYNAMODB, value: "http://default:8000"}
