// A Lambda handler with Powertools' batch processor; run by LambdaFunctionsTest. It appends `pk version` for each
// record to the file `journal`. A record with the attribute `fault` makes it fail in that way once.
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { BatchProcessor, EventType, processPartialResponse } from '@aws-lambda-powertools/batch';

const processor = new BatchProcessor(EventType.DynamoDBStreams);

async function processRecord(record) {
  // Powertools continues after a failure, which would process an item's later versions before the failed one.
  if (processor.failureMessages.length > 0) {
    throw new Error('an earlier record failed');
  }
  const { pk, version, fault } = record.dynamodb.NewImage;
  if (fault && !existsSync(fault.S)) {
    writeFileSync(fault.S, '');
    if (fault.S === 'exit') {
      process.kill(process.pid, 'SIGKILL');
    }
    throw new Error('simulated failure');
  }
  appendFileSync('journal', `${pk.S} ${version.N}\n`);
}

export const handler = async (event, context) =>
  processPartialResponse(event, processRecord, processor, { context, processInParallel: false });
