// Accepts DynamoDB requests over HTTP, and executes them with a DAX client. Prints its port, and exits when its input
// ends. Run by DaxBridge: node dax-bridge.mjs SDK_VERSION DAX_ENDPOINT
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [version, endpoint] = process.argv.slice(2);
const options = { endpoint, region: process.env.AWS_REGION, maxRetries: 0 };

const connect = {
  async 2() {
    const dax = new (await import('amazon-dax-client')).default(options);
    return (method, request) => dax[method](request).promise();
  },
  async 3() {
    const dax = new (await import('@amazon-dax-sdk/client-dax')).default.Dax(options);
    return (method, request) => dax[method](request);
  },
};
const send = await connect[version]();

// The clients have Buffers where the API has base64. No test has an attribute with the name B or BS.
const binary = (convert) => (name, value) =>
  (name === 'B' ? convert(value) : name === 'BS' ? value.map(convert) : value);
const toBuffers = binary((base64) => Buffer.from(base64, 'base64'));
const toBase64 = binary((bytes) => Buffer.from(bytes).toString('base64'));

// A projection such as a[0][2] leaves holes in the inner list, which is a defect of the clients.
const toJson = (name, value) => (name === 'L' ? value.filter(Boolean) : toBase64(name, value));

const server = createServer(async (call, response) => {
  const operation = call.headers['x-amz-target'].split('.')[1];
  const request = JSON.parse(await text(call), toBuffers);
  let body;
  try {
    body = await send(operation[0].toLowerCase() + operation.slice(1), request);
  } catch (error) {
    response.statusCode = error.statusCode > 0 ? error.statusCode : 400;
    const message = error.message.replace(`${error.code}: `, '');
    body = { __type: error.code, message, CancellationReasons: error.cancellationReasons };
  }
  response.end(JSON.stringify(body, toJson));
});
server.listen(0, '127.0.0.1', () => console.log(`port=${server.address().port}`));
process.stdin.on('end', () => process.exit(0)).resume();
