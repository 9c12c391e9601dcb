// A minimal Lambda runtime, which runs a handler without a container. The image uses AWS's own runtime instead.
import { request } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';

/** Sends a request to the Runtime API. Unlike fetch, node:http waits for the response without a time limit. */
function call(path, body) {
  const url = `http://${process.env.AWS_LAMBDA_RUNTIME_API}/2018-06-01/runtime/invocation/${path}`;
  return new Promise((resolve, reject) => {
    request(url, { method: body === undefined ? 'GET' : 'POST' }, resolve).on('error', reject).end(body);
  });
}

/** Passes each event to the handler, and reports its result or error. */
export async function serve(handler) {
  for (;;) {
    const next = await call('next');
    const event = await json(next);
    if (next.statusCode !== 200) {
      // Members learn a new token with a short delay.
      console.error(event.errorMessage);
      await pause(1000);
      continue;
    }
    const awsRequestId = next.headers['lambda-runtime-aws-request-id'];
    const getRemainingTimeInMillis = () => next.headers['lambda-runtime-deadline-ms'] - Date.now();
    const [kind, result] = await handler(event, { awsRequestId, getRemainingTimeInMillis }).then(
      (value) => ['response', value ?? null],
      (error) => ['error', { errorType: error.name, errorMessage: error.message }],
    );
    if (kind === 'error') {
      console.error(result.errorMessage);
    }
    (await call(`${awsRequestId}/${kind}`, JSON.stringify(result))).resume();
  }
}
