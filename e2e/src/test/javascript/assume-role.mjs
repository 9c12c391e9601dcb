// Assumes a role with a customer's tag, and prints which of two customers' items it may write.
import { DynamoDBClient, PutItemCommand } from "@aws-sdk/client-dynamodb";
import { fromTemporaryCredentials } from "@aws-sdk/credential-providers";

const [RoleArn, TableName] = process.argv.slice(2);
const client = new DynamoDBClient({
  credentials: fromTemporaryCredentials({ params: { RoleArn, Tags: [{ Key: "customer", Value: "ada" }] } }),
});
for (const customer of ["ada", "bob"]) {
  const put = client.send(new PutItemCommand({ TableName, Item: { pk: { S: customer } } }));
  console.log(customer, await put.then(() => "allowed", (error) => error.name));
}
