/** Tables of the source as Markdown: the codes of verdicts, system calls and Node's modules. */
import { CODES, rowOf, type Code } from '../../sim/reasons/index.ts';
import { support } from '../../sim/programs/linux/calls/support.ts';
import { getRealm } from '../../sim/programs/node/host.ts';
import { refusals } from '../../sim/programs/node/inside/modules/refusals.ts';

type Row = readonly string[];

const byText = (a: string, b: string): number => (a < b ? -1 : 1);
const quoted = (names: readonly string[]): string => `\`${names.join('`, `')}\``;

function table(head: Row, rows: readonly Row[]): string {
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

function codeCells(code: Code): Row {
  const row = rowOf(code);
  const parts = 'message' in row ? row.message : row.meaning;
  return [quoted([code]), parts.join(' ')];
}

export function codes(): string {
  const listed = (some: readonly Code[]): string => table(['code', 'message'], some.map(codeCells));
  return [
    'These are the codes of [a verdict](../inconclusive.md#the-verdict-in-json). ' +
      'A name in braces, other than `{leader}`, is a field of `data`.',
    '## A strict test does not pass with these',
    listed(CODES.filter((code) => rowOf(code).isGap)),
    '## A strict test passes with these warnings',
    listed(CODES.filter((code) => !rowOf(code).isGap)),
  ].join('\n\n');
}

export function systemCalls(): string {
  const rows = support.map(({ names, level, caveat }) => [quoted(names), level, caveat]);
  return [
    'A call that is not listed is [refused](../linux-model.md#calls-that-schism-lacks). ' +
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
