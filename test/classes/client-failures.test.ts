/** A failure that only clients see shrinks like any other, and has a place for a debugger. */
import { readFileSync } from 'node:fs';
import { assert, expect, test } from 'vitest';
import { usualEvent } from '../../sim/cli/replay/inspect.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { cli } from '../cli/harness.ts';
import { classProject } from './project.ts';

const { run, search } = classProject();
const workload = { clients: 2, operations: { kind: 'register' } };

/** Each node keeps its own value, and refuses its first three commands. */
const store = (members = '') => `import { NoEffect } from 'schism';
  export default () => {
    let [value, seen] = [null, 0];
    return {
      receive() {},
      submit(command) {
        if (++seen <= 3) throw new NoEffect();
        if (command.type === 'put') value = command.value;
        return value;
      },
      observe: () => ({ value }),
      ${members}
    };
  };`;

function pausedAt(file: string) {
  const { trace } = readTrace(readFileSync(file));
  assert(trace !== null);
  return { at: trace.events[usualEvent(trace)], events: trace.events };
}

test('scripted requests replace the clients, and the saved scenario fails too', async () => {
  const { code, text, trace } = await search(store(), { workload });
  expect(code, text).toBe(1);
  expect(text).toMatch(/→ \d+ events\.\n/);
  expect(text).not.toContain('retry timer');
  expect(text).toMatch(/(c\d+) → (n\d) get key=k1: \2 answers \1: ok /);
  const { at, events } = pausedAt(trace);
  expect(at).toBe(events.at(-1));
  const saved = await cli(['run', trace.replace(/msgpack$/, 'yaml'), '--no-trace', '--no-html']);
  expect(saved.out).toContain('history/linearizable is violated, as the scenario expects');
});

test('a class that remembers requests keeps its clients', async () => {
  const { code, text } = await search(store('deduplicates: true'), { workload });
  expect(code, text).toBe(1);
  expect(text).not.toContain(' answers c');
});

test('a debugger pauses at the step that has sent the wrong answer', async () => {
  const { code, trace } = await run(store(), { workload });
  expect(code).toBe(1);
  const { at, events } = pausedAt(trace);
  expect(at?.kind).toBe('request');
  expect(events.find(({ cause }) => cause === at?.index)?.kind).toBe('response');
});
