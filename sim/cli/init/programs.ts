/** The example of `init --programs`: a shop whose retries charge a customer twice. */
import {
  importPath,
  testFileText,
  testPath,
  type TestRunner,
} from '../../support/test-runner/index.ts';

const payments = `// A payment service: it charges for every request that it receives.
import { createServer } from 'node:http';
import { observe } from 'schism/observe';

const charges = [];

createServer((request, response) => {
  charges.push(request.url);
  observe({ charges: charges.length, orders: new Set(charges).size });
  response.end('paid');
}).listen(80);
`;

const shop = `// A shop: it retries the payment of each order until the payment succeeds.
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

for (let order = 1; ; order++) {
  while (!(await isPaid(order))) await sleep(100);
  await sleep(200);
}

async function isPaid(order) {
  try {
    const signal = AbortSignal.timeout(500);
    const answer = await fetch(\`http://payments/order-\${order}\`, { method: 'POST', signal });
    return answer.ok;
  } catch {
    return false;
  }
}
`;

const typed = (text: string) =>
  text
    .replace('charges =', 'charges: (string | undefined)[] =')
    .replace('(ms)', '(ms: number)')
    .replace('isPaid(order) {', 'isPaid(order: number): Promise<boolean> {');

export const shopTest = (runner: TestRunner): string => testPath(runner, 'shop/shop');

/** The files by their paths. The test fails, because the payment service is not idempotent. */
export function programsExample(runner: TestRunner): Readonly<Record<string, string>> {
  // A Jest project often compiles all of its TypeScript to CommonJS, which has no top-level await.
  const isTyped = runner.name === 'vitest';
  const path = (name: string) => `shop/${name}.${isTyped ? 'ts' : 'mjs'}`;
  const run = (name: string) => `{ run: '${importPath(shopTest(runner), path(name))}' }`;
  const test = testFileText(runner, {
    imports: { schism: ['simulate'] },
    tests: [
      {
        title: "'no order is charged twice'",
        body: [
          'simulate({',
          '  programs: {',
          `    payments: ${run('payments')},`,
          `    shop: ${run('shop')},`,
          '  },',
          "  faults: ['kill', 'partition', 'pause', 'break', 'delay', 'clock', 'error-reply'],",
          "  recoveryTime: '30s',",
          '  runs: 100,',
          '  strict: true,',
          "  regressions: './regressions/shop',",
          '  always: {',
          "    'each order is charged once': ({ payments }) =>",
          '      payments.every(({ charges, orders }) => charges === orders),',
          '  },',
          '})',
        ],
      },
    ],
  });
  return {
    [path('payments')]: isTyped ? typed(payments) : payments,
    [path('shop')]: isTyped ? typed(shop) : shop,
    [shopTest(runner)]: test,
  };
}
