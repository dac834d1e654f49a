/** Text is folded on its way to a terminal, and what a reader copies stays whole. */
import { expect, test } from 'vitest';
import { folding, type Io } from '../../sim/cli/terminal/index.ts';
import { unfolded } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { cli, tinyScenario } from './harness.ts';

const COLUMNS = 60;
const TERMINAL = { isTty: true, columns: COLUMNS, env: { NO_COLOR: '1' } };
const RUN = ['run', '-', '--seed', '1', '--no-trace'];
const PROSE = 'This sentence takes up most of the first row, and then:';

function folded(line: string): string {
  let shown = '';
  const print = (text: string): void => void (shown += text);
  folding({ out: { isTty: true, columns: COLUMNS }, print } as Io).print(line);
  return shown;
}

test.each([
  ['an input error', RUN, tinyScenario('mutants: [nothing]')],
  ['an inconclusive run with its invariants', RUN, tinyScenario('', '20ms')],
  ['a replay', ['replay', 'traces/raft/commit-old-term.msgpack'], ''],
])('%s fits the terminal, with all the words that a pipe gets', async (_, args, input) => {
  const piped = await cli(args, { input });
  const { out, err } = await cli(args, { ...TERMINAL, input });
  const wideIn = (text: string): string[] =>
    text.split('\n').filter((row) => row.length > COLUMNS && !/schism |npm /.test(row));
  expect(wideIn(piped.out + piped.err)).not.toEqual([]);
  expect(wideIn(out + err)).toEqual([]);
  expect(unfolded(out + err)).toBe(unfolded(piped.out + piped.err));
});

slow.each(['raft', 'multi-paxos', 'pbft'])('an invariant of %s takes one row', async (protocol) => {
  const input = `protocol: ${protocol}\ncluster_config: { nodes: 4 }\nworkload: { clients: 1 }`;
  const { out } = await cli(RUN, { ...TERMINAL, columns: 80, input });
  expect(out).toMatch(/(?: holds {5}[^…\n]+\n.{3}){6}/);
});

test('JSON is not folded', async () => {
  const input = tinyScenario('mutants: [nothing]');
  const { out } = await cli(['validate', '-', '--json'], { ...TERMINAL, input });
  expect(JSON.parse(out)).toMatchObject([{ valid: false }]);
});

test.each([
  "npx --no schism replay 'my runs, old/a.msgpack' --lenient",
  'node --test app.sim.test.mjs',
  '`skip: [a, b]`',
  '/a b/my old runs/report.html has it',
])('%s stays on one row', (copied) => {
  expect(folded(`${PROSE} ${copied}`)).toBe(`${PROSE}\n  ${copied}`);
});

test.each([
  `  12 | name: ${PROSE}`,
  `    - { invariant: "a", key: "${PROSE}" }`,
  `  Check fix npm run sim -- replay '${PROSE}' --lenient`,
])('%s is not folded', (line) => expect(folded(line)).toBe(line));

test('colours take no room', () => {
  const red = `\u001b[31m✗\u001b[39m ${PROSE}`;
  expect(folded(`${red} it ends`)).toBe(`${red} it\n  ends`);
});
