# A table that several namespaces share. Applications can access the items whose key starts with their namespace.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: notes
spec:
  tableName: notes
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: owner
      attributeType: "S"
  keySchema:
    - attributeName: owner
      keyType: HASH
  # An IAM policy document. docs/policies.md has more examples.
  resourcePolicy: |
    {
      "Version": "2012-10-17",
      "Statement": {
        "Effect": "Allow",
        "Principal": "*",
        "Action": ["dynamodb:GetItem", "dynamodb:Query", "dynamodb:PutItem", "dynamodb:UpdateItem"],
        "Resource": "arn:aws:dynamodb:*:*:table/notes",
        "Condition": {
          "ForAllValues:StringLike": {
            "dynamodb:LeadingKeys": "${aws:PrincipalTag/kubernetes-namespace}#*"
          }
        }
      }
    }
