// Reads ten items through the DAX client, and prints the rate. Run by AcceleratorCacheTest.
import assert from 'node:assert/strict';
import { DaxDocument } from '@amazon-dax-sdk/lib-dax';

const [endpoint, TableName, reads] = process.argv.slice(2);
const CLIENTS = 10;
const dax = new DaxDocument({ endpoint, region: 'us-east-1', maxRetries: 0 });

const read = async (pk, times) => {
  for (let i = 0; i < times; i++) {
    assert.equal((await dax.get({ TableName, Key: { pk } })).Item.pk, pk);
  }
};

await read('0', 1);
const begin = performance.now();
await Promise.all(Array.from({ length: CLIENTS }, (_, key) => read(String(key), reads / CLIENTS)));
console.log(`reads per second: ${Math.round((1000 * reads) / (performance.now() - begin))}`);
process.exit(0);
