/** History checkers check the operations that programs record as clients. */
import { expect, test } from 'vitest';
import { runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

/** Two stores of one value. Writes reach the second one late, or at once. */
const store = (delay: number) => `
  import http from 'node:http';
  let value = null;
  http.createServer(async (request, response) => {
    if (request.method === 'GET') return response.end(JSON.stringify(value));
    let text = '';
    for await (const chunk of request) text += chunk;
    const wait = request.headers.copy ? ${delay} : 0;
    setTimeout(() => { value = JSON.parse(text); }, wait);
    if (!request.headers.copy) {
      const copied = fetch('http://second', { method: 'PUT', body: text, headers: { copy: '1' } });
      if (${delay} === 0) await copied;
    }
    response.end();
  }).listen(80);`;

const client = `
  import { operation } from 'schism/observe';
  await operation('write', 'x', 1, () => fetch('http://first', { method: 'PUT', body: '1' }));
  const { status } = await operation('read', 'x', () => fetch('http://second'));
  console.log(status);`;

slow('a read that misses a finished write is a violation, with both operations', async () => {
  const late = { first: store(500), second: store(500), client };
  const { said, violation } = await runPrograms(late);
  expect(said).toEqual(['client: 200']);
  expect(violation).toContain('x');
  expect((await runPrograms(late, { consistency_requirement: 'eventual' })).violation).toBe(null);
});

slow('a copy that is made before the answer is linearizable', async () => {
  const { violation } = await runPrograms({ first: store(0), second: store(0), client });
  expect(violation).toBe(null);
});

const alone = (text: string, rest = {}) =>
  runPrograms({ one: `import { operation } from 'schism/observe'; ${text}` }, rest);

test('a result that is not plain data is an error for a read, but not for a write', async () => {
  const write = "await operation('write', 'x', 1, () => ({ method() {} })).catch(() => {});";
  expect((await alone(`${write} operation('read', 'x', () => null)`)).violation).toContain(
    'read nothing from key x',
  );
  await expect(alone("operation('read', 'x', () => ({ method() {} }))")).rejects.toThrow(
    'the answer.method is a function',
  );
});

test.each([
  ["'7'", "new Response('7')"],
  ['7', "'7'"],
])('%s that comes back as %s is what was written', async (value, answer) => {
  const write = `await operation('write', 'x', ${value}, () => {});`;
  expect((await alone(`${write} operation('read', 'x', () => ${answer})`)).violation).toBe(null);
});

test('an operation has not completed if a crash interrupts its sync', async () => {
  const text = `
    import fs from 'node:fs';
    await operation('read', 'x', () => (fs.existsSync('/data/x') ? 1 : null));
    await operation('write', 'x', 1, () => fs.writeFileSync('/data/x', '1', { flush: true }));`;
  const faults = (kind: string) => [{ at: '50ms', [kind]: 'one', for: '1s' }];
  const met = await alone(text, { disk: { sync_ms: 100 }, faults: faults('crash') });
  expect(met.violation).toBe(null);
  expect((await alone(text, { faults: faults('wipe') })).violation).toContain(
    'read nothing from key x',
  );
});
