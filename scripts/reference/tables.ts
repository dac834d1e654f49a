/** Tables of the source as Markdown: codes, system calls, Node's modules, Compose and metrics. */
import { familyOf, METRICS } from '../../sim/cli/campaign/metrics.ts';
import { IGNORED, NOT_APPLIED, serviceSchema } from '../../sim/programs/compose/file/service.ts';
import { KNOWN, UNSUPPORTED } from '../../sim/programs/compose/image/stand-ins.ts';
import { CODES, fullTemplate, rowOf } from '../../sim/reasons/index.ts';
import type { Code, Grade } from '../../sim/reasons/index.ts';
import { support } from '../../sim/programs/linux/calls/support.ts';
import { getRealm } from '../../sim/programs/node/host.ts';
import { refusals } from '../../sim/programs/node/inside/modules/refusals.ts';
import { byText, quoted, table, type Row } from './markdown.ts';

function codeCells(code: Code): Row {
  const row = rowOf(code);
  return [quoted([code]), 'message' in row ? fullTemplate(row) : row.meaning.join(' ')];
}

const GRADES: Readonly<Record<Grade, readonly [title: string, meaning: string]>> = {
  untested: [
    'Inconclusive',
    'Something that you wrote was not tested, nothing happened, or Schism saw a bug that only ' +
      'you can excuse. A test with one of these does not pass.',
  ],
  'if-asked': [
    'Inconclusive if you asked',
    'If `data.asked` names what you wrote, the test does not pass. Otherwise the code is about a ' +
      'default, or about what another seed may supply, and is thin evidence.',
  ],
  thin: ['Thin evidence', 'The test passes with a warning, unless it is `strict`.'],
  note: ['Advice', 'The test passes with a warning, even if it is `strict`.'],
};

export function codes(): string {
  const listed = (some: readonly Code[]): string => table(['code', 'message'], some.map(codeCells));
  return [
    'These are the codes of [a verdict](../verdicts.md#the-verdict-in-json). ' +
      'A name in braces, other than `{leader}`, is a field of `data`. ' +
      'A message has only those of its remedies that apply to the test, or more specific ones.',
    ...Object.entries(GRADES).flatMap(([grade, [title, meaning]]) => [
      `## ${title}`,
      meaning,
      listed(CODES.filter((code) => rowOf(code).grade === grade)),
    ]),
  ].join('\n\n');
}

export function systemCalls(): string {
  const rows = support.map(({ names, level, caveat }) => [quoted(names), level, caveat]);
  return [
    'A call that is not listed is [refused](../machine.md#calls-that-schism-lacks). ' +
      'A _partial_ call lacks what its caveat names, and a _simplified_ one differs from Linux.',
    table(['calls', 'support', 'caveat'], rows),
  ].join('\n\n');
}

export async function nodeModules(): Promise<string> {
  const { inside } = await getRealm();
  const simulated = inside.simulatedNames.filter((name) => !(name in refusals));
  const rows = Object.entries(refusals).map(([name, reason]) => [quoted([name]), reason]);
  return [
    '## Simulated',
    quoted(simulated.toSorted(byText)),
    '## Refused',
    'A program may load these modules, but not call them.',
    table(['module', 'why, and what to do'], rows),
  ].join('\n\n');
}

export function compose(): string {
  const replaced = KNOWN.map(({ images, standIn }) => [quoted(images), quoted([standIn])]);
  const leftOut = UNSUPPORTED.map(([images, server]) => [
    quoted(images),
    `nothing: ${server} is not supported`,
  ]);
  const read = Object.keys(serviceSchema('.').shape).toSorted(byText);
  const keys = [
    ['reads them', quoted(read)],
    ['does not apply them, and says so', quoted(NOT_APPLIED)],
    ['ignores them', quoted(IGNORED)],
  ];
  return [
    '## Images',
    'In [a Compose file](../test-your-service.md#services), [a service](../services.md) or ' +
      '[a real server](../services.md#real-servers) replaces these images. ' +
      'Only the last part of a name counts: `bitnami/redis:7` is `redis`.',
    table(['images', 'what runs'], [...replaced, ...leftOut]),
    '## Keys of a service',
    'Schism also ignores keys that begin with `x-`. Any other key is an error.',
    table(['what Schism does', 'keys'], keys),
  ].join('\n\n');
}

export function campaignMetrics(): string {
  const rows = METRICS.map(familyOf).map(({ name, type, help }) => [quoted([name]), type, help]);
  return [
    'With `--metrics`, [a campaign](../ci.md#campaigns) publishes these for Prometheus. ' +
      'The label `campaign` holds its id.',
    table(['metric', 'type', 'meaning'], rows),
  ].join('\n\n');
}
