// A poll that exercises the function. It fails some invocations after their votes were counted.
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocument } from '@aws-sdk/lib-dynamodb';
import { handler } from './function.mjs';
import { serve } from './runtime.mjs';

const VOTERS = 120;
const PATIENCE_MS = 60_000;
const ANSWERS = ['arepas', 'dumplings', 'falafel', 'pizza', 'ramen'];

const poll = `lunch-${randomUUID().slice(0, 8)}`;
const waiting = new Set(Array.from({ length: VOTERS }, (_, index) => `voter-${index + 1}`));
const dynamodb = DynamoDBDocument.from(new DynamoDBClient({}));
let calls = 0;
let sent = 0;

serve(async (event, context) => {
  const voters = event.Records.map((record) => record.dynamodb.Keys).filter((keys) => keys.poll.S === poll);
  calls += 1;
  sent += voters.length;
  await handler(event, context);
  if (calls % 3 === 2) {
    throw new Error(`simulating a lost response for ${event.Records.length} events`);
  }
  voters.forEach(({ voter }) => waiting.delete(voter.S));
});

await Promise.all([...waiting].map((voter) => dynamodb.put({
  TableName: 'votes',
  Item: { poll, voter, answer: ANSWERS[Math.floor(ANSWERS.length * Math.sqrt(Math.random()))] },
  // Each voter can vote only once.
  ConditionExpression: 'attribute_not_exists(voter)',
})));

const deadline = Date.now() + PATIENCE_MS;
while (waiting.size > 0) {
  if (Date.now() > deadline) {
    throw new Error(`${waiting.size} votes were not delivered; run kubectl describe table.tepui.dev votes`);
  }
  await pause(50);
}

const { Items: results } = await dynamodb.query({
  TableName: 'poll-results',
  KeyConditionExpression: 'poll = :poll',
  ExpressionAttributeValues: { ':poll': poll },
  ConsistentRead: true,
});
console.log(`\n${VOTERS} people voted. The sink called the function ${calls} times and delivered ${sent} votes.`);
console.log(`${sent - VOTERS} were redelivered because a response was lost.\n`);
for (const { answer, votes } of results.sort((one, other) => other.votes - one.votes)) {
  console.log(`${answer.padStart(10)} ${String(votes).padStart(3)} ${'▇'.repeat(votes)}`);
}
const counted = results.reduce((sum, { votes }) => sum + votes, 0);
console.log(`\n${counted} votes are counted.`);
process.exit(counted === VOTERS ? 0 : 1);
