/** What the checks of progress demand of a user's code, and what they excuse. All use seed 1. */
import { expect } from 'vitest';
import { classProject } from '../classes/project.ts';
import { slow } from '../helpers/slow.ts';

const { run, search } = classProject();
const NAMED = { invariants: ['liveness/every-member-decides'], bounds: { repeats: 0 } };
const RUNS = ['-n40', '--strategy', 'stalls'];

/** n1 orders the commands. `onProbe` runs for each of a check, and `probes` counts them. */
const sequencer = (onProbe = '', exports = '') => `export default (host) => {
  let decisions = host.disk.read() ?? [];
  let probes = 0;
  const keep = (all) => host.disk.writeSync((decisions = all));
  const tell = () => host.peers.forEach((to) => host.send(to, { type: 'Decided', decisions }));
  if (host.id === 'n1') setInterval(tell, 100);
  return {
    submit({ key, value }) {
      if (host.id !== 'n1') return false;
      if (key === 'progress') { probes++; ${onProbe} }
      keep([...decisions, key + value]);
    },
    receive: (_from, { decisions: all }) => all.length > decisions.length && keep(all),
    observe: () => ({ decisions, quorum: 3 }),
  };
};
${exports}`;

slow('no command of a check comes twice', async () => {
  const once = "if (decisions.includes(key + value)) throw new TypeError('twice');";
  const { code, text } = await search(sequencer(once), NAMED, RUNS);
  expect(code, text).toBe(0);
});

slow('a stall that only further requests reach fails', async () => {
  const { code, text } = await search(sequencer('if (probes > 3) return false;'), NAMED, RUNS);
  expect(code, text).toBe(1);
  expect(text).toContain('✗ liveness/every-member-decides');
});

slow('an exception that only further requests reach is reported', async () => {
  const { code, text } = await search(sequencer('if (probes > 3) null.field;'), NAMED, RUNS);
  expect(code, text).toBe(2);
  expect(text).toContain('TypeError');
});

slow('an excused stall is told, although the test names no check', async () => {
  const schedule = [{ 'clock-drift': { nodes: ['n1'], ppm: -300_000 } }];
  const { text } = await search(sequencer('return false;'), { schedule }, ['-n60']);
  expect(text).toContain('saw a stall, but this fault excuses it');
  expect(text).not.toContain('stayed open');
});

slow('a monitor that waits for a healthy quorum cannot end the test without one', async () => {
  const monitor = `export const invariants = [{
    id: 'own/liveness', title: 'some node leads', source: 'none', needsOnlyQuorum: true,
    create: function create() {
      return {
        afterEvent: () => null,
        atStop({ faultsPending, nodes }) {
          if (faultsPending === 0) nodes.filter(({ status }) => status === 'up').reduce(Math.max);
          return null;
        },
        fork: create,
      };
    },
  }];`;
  const faults = [{ at: '1s', crash: ['n1', 'n2', 'n3'] }];
  const keys = { faults, skip: ['consensus/agreement'] };
  const { code, text } = await run(sequencer('', monitor), keys);
  expect(code, text).toBe(3);
  expect(text).toContain('no run gave own/liveness enough time');
});

slow.each(['progress-check-cut', 'progress-check-cut: liveness/every-member-decides'])(
  'a flooding stall fails with `stop_at_warning: %s`',
  async (warning) => {
    const flood = "setInterval(() => host.send('n1', { type: 'Decided', decisions }), 1);";
    const source = sequencer(`if (probes === 1) ${flood} return false;`);
    const keys = { ...NAMED, stop_at_warning: warning };
    const { code, text } = await search(source, keys, ['-n12']);
    expect(code, text).toBe(1);
    expect(text).toContain('the check has no answer after');
  },
);
