/** The example with which somebody begins who tests programs: a shop that charges its customers. */

const payments = `// The payments of a shop: whoever asks for an order is charged for it.
import { createServer } from 'node:http';
import { observe } from 'schism/observe';

const charges: (string | undefined)[] = [];

createServer((request, response) => {
  charges.push(request.url);
  observe({ charges: charges.length, orders: new Set(charges).size });
  response.end('paid');
}).listen(80);
`;

const shop = `// A shop: it asks for the payment of each order until it hears that it went through.
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

for (let order = 1; ; order++) {
  while (!(await isPaid(order))) await sleep(100);
  await sleep(200);
}

async function isPaid(order: number): Promise<boolean> {
  try {
    const signal = AbortSignal.timeout(500);
    const answer = await fetch(\`http://payments/order-\${order}\`, { method: 'POST', signal });
    return answer.ok;
  } catch {
    return false;
  }
}
`;

const test = `import { simulate } from 'schism';
import { test } from 'vitest';

test('nobody pays twice', () =>
  simulate({
    programs: {
      payments: { run: './payments.ts' },
      shop: { run: './shop.ts' },
    },
    faults: ['partition', 'pause'],
    always: {
      'each order is charged once': ({ payments }) =>
        payments.every(({ charges, orders }) => charges === orders),
    },
  }));
`;

/** By their names; the test fails, for the shop has an error that everybody has made. */
export const programsExample = {
  'shop/payments.ts': payments,
  'shop/shop.ts': shop,
  'shop/shop.test.ts': test,
} as const;
