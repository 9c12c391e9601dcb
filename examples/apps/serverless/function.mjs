// A Lambda handler that counts votes. Stream records arrive at least once, so duplicates can occur.
import { DynamoDBClient, TransactionCanceledException } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocument } from '@aws-sdk/lib-dynamodb';

/** Must exceed the longest outage of this function, because the sink redelivers unacknowledged events after it. */
const REMEMBERED_SECONDS = 7 * 24 * 60 * 60;

// Endpoint, region and credentials come from the environment.
const dynamodb = DynamoDBDocument.from(new DynamoDBClient({}));

export const handler = async (event) => {
  if (event.Records.length > 0) {
    await count(event.Records);
  }
};

/** Counts each event exactly once: one transaction updates the counters and records the event IDs. */
async function count(events) {
  const expires = Math.floor(Date.now() / 1000) + REMEMBERED_SECONDS;
  const remember = events.map(({ eventID }) => ({
    Put: {
      TableName: 'counted-events',
      Item: { eventId: eventID, expires },
      ConditionExpression: 'attribute_not_exists(eventId)',
    },
  }));
  try {
    await dynamodb.transactWrite({ TransactItems: [...remember, ...additions(events)] });
  } catch (error) {
    if (!(error instanceof TransactionCanceledException)) {
      throw error;
    }
    // The cancellation reasons are in the same order as the actions.
    const others = events.filter((_, index) => error.CancellationReasons[index].Code !== 'ConditionalCheckFailed');
    if (others.length === events.length) {
      throw error;
    }
    if (others.length > 0) {
      await count(others);
    }
  }
}

/** Returns one update per option, because a transaction cannot write the same item twice. */
function additions(events) {
  const votes = new Map();
  for (const record of events) {
    const { poll, answer } = record.dynamodb.NewImage;
    const key = JSON.stringify({ poll: poll.S, answer: answer.S });
    votes.set(key, (votes.get(key) ?? 0) + 1);
  }
  return [...votes].map(([key, more]) => ({
    Update: {
      TableName: 'poll-results',
      Key: JSON.parse(key),
      UpdateExpression: 'ADD votes :more',
      ExpressionAttributeValues: { ':more': more },
    },
  }));
}
