/** The end of a property's report, and what the plugin does for its test runner. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { ticketsClass, type Behaviour } from '../pipeline/table/sources.ts';

const folder = temporaryFolder();

function sellers(name: string, source: string) {
  const protocol = join(folder, `${name}.mjs`);
  writeFileSync(protocol, source);
  return schedules(subject({ protocol, cluster_config: { nodes: 3 } }));
}

function errorOf(name: Behaviour, source = ticketsClass(name)): Error {
  const property = fc.property(sellers(name, source), (run) => run.holds());
  try {
    fc.assert(property, { seed: 1, numRuns: 8, plugins: [plugin({ out: folder })] });
  } catch (error) {
    return error as Error;
  }
  throw new Error('the property has passed');
}

test('a report ends with the next command, and its stack begins in the test', () => {
  const { message, stack = '' } = errorOf('throwing');
  expect(message.split('\n').at(-1)).toMatch(/^ {2}Check fix /);
  expect(message).not.toContain('key:');
  const [, saved = ''] =
    /To let the test pass until a fix, copy the entry for `known` from (.*)/.exec(message) ?? [];
  expect(readFileSync(saved, 'utf8')).toMatch(/- \{ invariant: .*, key: ".*no printer/);
  const frames = stack.slice(stack.indexOf('Check fix')).split('\n').slice(1);
  expect(frames[0]).toContain('report.test.ts');
  expect(frames.join()).not.toMatch(/fast-check|frontends/);
  // The frame of the exception belongs to the report.
  expect(stack).toMatch(/at .*throwing\.mjs:\d+/);
});

test('a class keeps its three nodes, although one of them fails alone', () => {
  expect(errorOf('wrong').message).toMatch(/0 ms +n1 n2 n3 start/);
});

test('an early warning says where a property skips it', () => {
  const name = 'wrong behind an early warning';
  const { message } = errorOf(
    name,
    ticketsClass(name).replace('this.left === 0', 'this.sold === 3'),
  );
  expect(message).toContain("add to the `subject`: skip: ['tickets/counted']");
});

test('the event loop turns between the values of an asynchronous property', async () => {
  let turns = 0;
  const seen = new Set<number>();
  const property = fc.asyncProperty(sellers('right', ticketsClass('right')), async (run) => {
    seen.add(turns);
    setImmediate(() => turns++);
    return run.holds();
  });
  await fc.assert(property, { seed: 1, numRuns: 4, plugins: [plugin({ out: folder })] });
  expect([...seen]).toEqual([0, 1, 2, 3]);
});
