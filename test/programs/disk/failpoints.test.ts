/** Faults at single file calls of Node programs. */
import { expect, test } from 'vitest';
import { FileCalls } from '../../../sim/programs/machine/index.ts';
import { runPrograms } from '../run-programs.ts';

async function saidBy(code: string, failpoint: object, length: object = { for: '2s' }) {
  const one = `
    import fs from 'node:fs';
    setInterval(() => {}, 1000);
    if (performance.timeOrigin > Date.UTC(2026, 0, 1))
      console.log(fs.readdirSync('/data').map((at) => at + fs.readFileSync('/data/' + at)).join());
    else { ${code} }`;
  const faults = [{ at: '0s', ...length, failpoint: { nodes: 'one', ...failpoint } }];
  return (await runPrograms({ one }, { faults, duration: '4s' })).said.join();
}

test.each([
  ['kill', 'create', 'a1'],
  ['kill', 'write', 'a1,b'],
  ['kill', 'rename', 'a1,b2'],
  ['crash', 'rename', 'a1'],
])('nothing follows a %s before a %s, not even `finally`', async (effect, before, left) => {
  const code = `
    try {
      fs.writeFileSync('/data/a', '1', { flush: true });
      fs.fsyncSync(fs.openSync('/data'));
      fs.writeFileSync('/data/b', '2');
      fs.renameSync('/data/b', '/data/a');
    } finally {
      fs.writeFileSync('/data/c', '3', { flush: true });
      console.log('goes on');
    }`;
  expect(await saidBy(code, { effect, before, file: '*/b' })).toBe(`one: ${left}`);
});

test.each(['write', 'sync'])('timers fire while a %s stalls', async (before) => {
  const code = `
    setTimeout(() => console.log('timer'), 1000);
    await fs.promises.writeFile('/data/a', '1', { flush: true });
    console.log(Math.round(process.uptime()));`;
  expect(await saidBy(code, { effect: 'stall', before })).toBe('one: timer,one: 2');
});

test('only the nth call fails', async () => {
  const code = `
    for (const text of '123')
      try { fs.appendFileSync('/data/a', text); } catch ({ code }) { console.log(code); }
    console.log(fs.readFileSync('/data/a', 'utf8'));`;
  const said = await saidBy(code, { effect: 'fail', before: 'write', nth: 2 }, {});
  expect(said).toBe('one: EIO,one: 13');
});

test('a pattern has to match the whole path', () => {
  const point = { id: '', before: 'write', effect: 'fail', left: 1, stallMs: 0 } as const;
  const hits = (file: string) => new FileCalls([{ ...point, file }]).add('write', '/a/1.log');
  const matching = ['*', '/a/1.log', '/a/*.log', '*/*.*'];
  const others = ['/a', '/b*', '*.lo', '/a/1*1.log', '*log*log'];
  expect([...matching, ...others].filter(hits)).toEqual(matching);
});
