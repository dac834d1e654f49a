/** What a failed test says: what was broken, the story of the run, and what to do with it. */
import { basename } from 'node:path';
import { quoted, silentSession } from '../cli/terminal/index.ts';
import { writeKept, type KeptPaths } from '../cli/searching/index.ts';
import { count, ProgramStory } from '../story/index.ts';
import { taleText } from '../report/index.ts';
import type { Violation } from '../engine/index.ts';
import { packageVersion } from '../package/index.ts';
import { editScenario } from '../scenario/index.ts';
import { joinParts, runScenario } from '../trace/index.ts';
import type { Quarry } from './hunt.ts';
import { Told } from './told.ts';

/** Files that this process has written: two tests may find something under the same seed. */
const taken = new Set<string>();

export function failureOf(found: Quarry, runs: number, caller: string | null): Told {
  const { subject, seed, violation } = found;
  const notes: string[] = [];
  const session = silentSession(notes);
  const story = new ProgramStory();
  const parts: Uint8Array[] = [];
  const { text, file } = subject;
  const about = { engine: packageVersion(), file, text, mutants: [] };
  const prepared = subject.prepare(seed);
  const title = prepared.world.invariants.find(({ id }) => id === violation.invariant)?.title;
  runScenario(prepared, {
    observers: [story],
    record: { about, sink: (part) => void parts.push(part) },
  });
  const kept = {
    text: editScenario(text, [{ path: ['seed'], value: Number(seed) }]),
    hasSchedule: true,
    bytes: joinParts(parts),
  };
  const place = { name: fileNameOf(caller, seed), out: undefined };
  const tale = story.finish();
  const paths = writeKept({ ...kept, tale }, place, session);
  const { invariant, message } = violation;
  // The sentence of a user's rule may not say which rule it is.
  const isNamed =
    title === undefined || message.includes(title) || !invariant.startsWith('always/');
  return new Told(
    [
      isNamed ? message : `${title}: ${message}`,
      '',
      taleText(tale, session),
      ...factsOf(violation),
      ...(invariant.startsWith('eventually/') ? [SLOW] : []),
      ...advice(found, runs),
      '',
      ...(paths === null ? notes : rowsOf(paths, seed)),
    ].join('\n'),
  );
}

/** What a story leaves out: the stack of an error, the operations that contradict each other. */
function factsOf({ invariant, facts }: Violation): string[] {
  if (invariant.startsWith('always/') || facts.length === 0) return [];
  return [...facts.map(({ text }) => text.replaceAll(/^/gm, '  ')), ''];
}

function advice({ before, plan, isMinimal }: Quarry, runs: number): string[] {
  const faults = plan.drafts.length;
  const left = faults === before ? '' : `, and ${before - faults} of its ${before} faults left out`;
  return [
    `  Found in run ${runs}${left}`,
    ...(isMinimal
      ? []
      : ['  The time was over before it was at its shortest. For more, say', ...longer]),
  ];
}

export const fewRunsText = (runs: number): string =>
  [`simulate had time for ${count(runs, 'run')} only. For more, say`, ...longer].join('\n');

const SLOW = "  If programs wait for long time-outs, give runs more virtual time: duration: '5m'";

const longer = [
  "    time: '30s'                  in the options of simulate, and",
  '    test(name, function, 40_000) for vitest, which stops a test after 5 s otherwise',
];

/** What to do with the run, ready to be copied. */
function rowsOf({ trace, scenario, page }: KeptPaths, seed: string): string[] {
  const rows = [
    [
      'Again',
      `SCHISM_SEED=${seed} in the environment of the test, or seed: ${seed} in its options`,
    ],
    ['Replay', `npx --no schism replay ${quoted(trace)}`],
    ['Page', page],
    ['Scenario', scenario],
  ] as const;
  return rows.flatMap(([name, text]) => (text === null ? [] : [`  ${name.padEnd(9)} ${text}`]));
}

function fileNameOf(caller: string | null, seed: string): string {
  const test =
    caller === null ? 'programs' : basename(caller).replace(/(?:\.(?:test|spec))?\.\w+$/, '');
  const name = `${test}-${seed}`;
  for (let n = 1; ; n++) {
    const free = n === 1 ? name : `${name}-${n}`;
    if (taken.has(free)) continue;
    taken.add(free);
    return free;
  }
}
