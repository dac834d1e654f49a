/** Users commit keys, so the expected texts here must not change. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withoutValues } from '../../sim/engine/index.ts';
import { crashKey } from '../../sim/programs/cluster/checks/crash-key.ts';

test.each([
  ['order 17 is missing\nsince 5 ms', 'order # is missing'],
  ['n1, n2 and n3 lead after 1.5 s', '# lead after #'],
  [`"alice" has ["a", [1]], and 'bob' has []`, '# has #, and # has #'],
  ['GET /orders/7/items has status 503', 'GET /orders/#/items has status 503'],
  ['lacks { id: 1 }, { id: 2 } and 4 more', 'lacks { id: # }'],
  ['[ERROR] error="not the leader"', '[ERROR] error="not the leader"'],
  ['SyntaxError: Unterminated string in JSON at position 4', 'SyntaxError: invalid JSON'],
  ['"bob" violates constraint "one_owner"', '# violates constraint "one_owner"'],
  ['the token my-secret-123 is refused', 'the token # is refused'],
])('the key of %j', (message, key) => {
  expect(withoutValues(message)).toBe(key);
});

const crashes = {
  "TypeError: Cannot read properties of null (reading 'id') in Store.load": `
TypeError: Cannot read properties of null (reading 'id')
    at Array.map (<anonymous>)
    at Store.load (src/store.js:12:5)`,
  'KeyError: # in count': `
Traceback (most recent call last):
  File "server.py", line 17, in <module>
  File "server.py", line 8, in count
    return votes["n2"]
KeyError: 'n2'`,
  'panic: runtime error: index out of range # with length # in main.(*Log).last.func': `
panic: runtime error: index out of range [3] with length 3
goroutine 7 [running]:
runtime.goPanicIndex(0x3)
main.(*Log).last.func2(0xc000012345)`,
  'java.io.IOException: no epoch in /data/#/epoch.tmp in db.Peer.read': `
java.lang.RuntimeException: cannot start
\tat db.Main.main(Main.java:91)
Caused by: java.io.IOException: no epoch in /data/v2/epoch.tmp
\tat db.Peer.read(Peer.java:21)
[main] ERROR exiting with code 1`,
  'panicked at #: the log is empty in log.rs': `
thread 'worker' panicked at src/log.rs:4:5:
the log is empty`,
  '# [ERROR] agent: error="the id is too short"': `
2026-01-01T00:00:26.496Z [ERROR] agent: error="the id is too short"
2026-01-01T00:00:26.496Z [INFO] agent: exit`,
};

test.each(Object.entries(crashes))('%s survives moved lines and new prints', (key, text) => {
  const changed = `starting\n${text.replaceAll(/\d+/g, '$&9')}\nbye`;
  expect(crashKey(text.split('\n'), 'exited')).toBe(key);
  expect(crashKey(changed.split('\n'), 'exited')).toBe(key);
});

test('any output has a key of one line (seed 1)', () => {
  const known = Object.values(crashes).flatMap((text) => text.split('\n'));
  const line = fc.oneof(fc.string(), fc.constantFrom(...known));
  const hasKey = fc.property(fc.array(line), fc.string({ unit: 'binary' }), (lines, how) =>
    /^\S.*$/.test(crashKey(lines, how)),
  );
  expect(fc.check(hasKey, { seed: 1, numRuns: 300 }).counterexample).toBeNull();
});
