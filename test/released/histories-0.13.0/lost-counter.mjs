// The last read answers null, which fitted every counter.
const calls = [
  [{ type: 'add', key: 'x', value: 3 }, null],
  [{ type: 'read', key: 'x' }, 3],
  [{ type: 'read', key: 'x' }, null],
];

for (const [operation, [input, output]] of calls.entries()) {
  console.log(`schism: ${JSON.stringify({ operation, input })}`);
  console.log(`schism: ${JSON.stringify({ operation, outcome: 'ok', output })}`);
}
