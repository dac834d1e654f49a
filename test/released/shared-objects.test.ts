/** A protocol that changes no message could compare objects by their identity in 0.13.0. */
import { expect } from 'vitest';
import { classProject } from '../classes/project.ts';
import { slow } from '../helpers/slow.ts';

const { run, search } = classProject();

const NO_RESTARTS = { bounds: { restarts: 0 } };

/** n1 sends `message` to all, and then runs `after`. Each node keeps the `value` that it gets. */
function protocolWith(message: string, holds: string, after = ''): string {
  return `const NOOP = { type: 'noop' };
  export const defaultOptions = { started: [] };
  export const protocol = {
    name: 'own', durable: [], takesPuts: false, onRequest() {},
    start(_durable, options, effects) {
      options.started.push(effects.self);
      if (effects.self === 'n1') effects.setTimer('go', 10, 20);
      return { log: [], decided: null, isNoop: null };
    },
    onTimer: {
      go(state, effects) {
        const value = { key: 'x' };
        state.log.push(value);
        for (const node of effects.nodes) effects.send(node, { type: 'Decide', ...${message} });
        ${after}
      },
    },
    onMessage: {
      Decide(state, _from, { value, log }) {
        state.decided = value ?? log.at(-1);
        state.isNoop = value === NOOP;
      },
    },
    observe: () => ({ log: null }),
  };
  export const invariants = { holds: (nodes) => ${holds} };`;
}

/** The example of an invariant in the manual. */
const ONE_VALUE = 'new Set(nodes.flatMap((node) => node.decided ?? [])).size < 2';
const oneObject = protocolWith('{ value }', ONE_VALUE);

slow.each([
  ['an invariant compares the values of nodes', oneObject],
  [
    'a handler knows a constant',
    protocolWith('{ value: NOOP }', 'nodes.every(({ isNoop }) => isNoop !== false)'),
  ],
  ['the options hold a recorder', protocolWith('{ value }', 'defaultOptions.started.length > 0')],
])('a right protocol passes if %s (seed 1)', async (_, source) => {
  const fields = NO_RESTARTS;
  for (const { code, text } of [await run(source, fields), await search(source, fields)]) {
    expect(code, text).toBe(0);
    expect(text).not.toContain('changed an object');
  }
});

slow(
  'a message arrives as it was sent, with the parts that have not changed (seed 1)',
  async () => {
    const holds = `${ONE_VALUE} && nodes.every(({ decided }) => decided?.key !== 'later')`;
    const source = protocolWith('{ log: state.log }', holds, "state.log.push({ key: 'later' });");
    const { code, text } = await run(source);
    expect(code, text).toBe(0);
    expect(text).toContain('changed an object');
  },
);

slow('a test of a later release gets copies (seed 1)', async () => {
  expect((await run(oneObject, { strict: true })).code).toBe(1);
});
