# A table whose items and changes are written to a Kafka topic, in Debezium's format. See docs/kafka.md.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders-to-kafka
spec:
  tableName: orders-to-kafka
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: orderId
      attributeType: "S"
  keySchema:
    - attributeName: orderId
      keyType: HASH
  streamSinks:
    - name: analytics
      kafka:
        bootstrapServers: ["events-kafka-bootstrap.kafka.svc.cluster.local:9092"]
        # With cleanup.policy=compact, the topic retains the current version of every item.
        topic: orders
        format: Debezium
        compression: lz4
        # Receives the key of each change that is too large for the topic, so that it does not block later ones.
        deadLetterTopic: orders-dead-letters
      # Writes the existing items too.
      initialSnapshot: true
      # For TLS and SASL, name a Secret:
      # credentialsSecretName: kafka-login
