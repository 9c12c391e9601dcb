# One vote per poll and voter. The sink sends each new vote to the function.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: votes
spec:
  tableName: votes
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - {attributeName: poll, attributeType: S}
    - {attributeName: voter, attributeType: S}
  keySchema:
    - {attributeName: poll, keyType: HASH}
    - {attributeName: voter, keyType: RANGE}
  streamSinks:
    - name: vote-counter
      function: {} # the operator creates the Secret votes-vote-counter-runtime for its pods
      eventNames: [INSERT]
      streamViewType: NEW_IMAGE
      batchSize: 50 # the function counts a batch in one transaction, which allows 100 actions
---
# The number of votes for each option.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: poll-results
spec:
  tableName: poll-results
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - {attributeName: poll, attributeType: S}
    - {attributeName: answer, attributeType: S}
  keySchema:
    - {attributeName: poll, keyType: HASH}
    - {attributeName: answer, keyType: RANGE}
---
# The IDs of counted events, for deduplication. They expire when the sink can no longer redeliver them.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: counted-events
spec:
  tableName: counted-events
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - {attributeName: eventId, attributeType: S}
  keySchema:
    - {attributeName: eventId, keyType: HASH}
  timeToLive: {attributeName: expires, enabled: true}
