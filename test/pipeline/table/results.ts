/** Reads what a command or a function reports, and writes it as a cell of the table. */
import { expect, vi } from 'vitest';
import type { Reason } from '../../../sim/reasons/index.ts';
import type { Verdict } from '../../../sim/pipeline/index.ts';
import { cli } from '../../cli/harness.ts';

export interface Result {
  readonly outcome: string;
  /** Absent if the entry point reports this outcome only as text. */
  readonly verdict?: Verdict | undefined;
  readonly text?: string;
  readonly junit?: string;
}

export const OUTCOMES: Readonly<Record<number, string>> = {
  0: 'passed',
  1: 'failed',
  2: 'refused',
  3: 'inconclusive',
  130: 'interrupted',
};

export const gapsOf = (verdict: Verdict | undefined): Reason[] => [
  ...(verdict?.reasons ?? []),
  ...(verdict?.warnings ?? []),
];

const codesOf = (reasons: readonly Reason[]): string[] => [
  ...new Set(reasons.map(({ code }) => code)),
];

/** The outcome, the violated invariants and the codes of the reasons. */
export const brief = ({ outcome, failures, reasons }: Verdict): string =>
  [outcome, ...failures.map(({ invariant }) => invariant), ...codesOf(reasons)].join(' ');

/**
 * `failed INVARIANT`, `failed INVARIANT after EARLY-WARNING`, `inconclusive GAPS`, `passed GAPS` or
 * `passed`. A text has no codes, so its messages are looked up in `knownGaps`.
 */
export function cellOf(result: Result, knownGaps: readonly Reason[] = []): string {
  const { outcome, verdict, text = '' } = result;
  if (outcome === 'refused') return `refused: ${text}`;
  if (outcome === 'failed') {
    const failures = verdict?.failures.map((one) => [one.invariant, one.firstWrongStep?.invariant]);
    const named = (failures ?? [failureIn(text)]).map((ids) => ids.filter(Boolean).join(' after '));
    return ['failed', ...new Set(named)].join(' ');
  }
  if (verdict !== undefined) return [outcome, ...codesOf(gapsOf(verdict)).toSorted()].join(' ');
  const gaps = knownGaps.filter((gap) => shows(text, gap));
  const unknown = text
    .match(/warning: .*/g)
    ?.filter((line) => !gaps.some((gap) => shows(line, gap)));
  return [outcome, ...codesOf(gaps).toSorted(), ...(unknown ?? [])].join(' ');
}

function failureIn(text: string): (string | undefined)[] {
  return [
    /(?:✗|Violation of) (\S+\/\S+):/.exec(text)?.[1],
    /[Ff]irst wrong step[^]*?([\w-]+\/[\w-]+)/.exec(text)?.[1],
  ];
}

/** Compares only the letters, because formats wrap and escape, and numbers of runs differ. */
export function shows(text: string, { message }: Reason): boolean {
  return letters(text).includes(letters(message));
}

const letters = (text: string): string => text.replaceAll(/&#?\w+;|[^a-z]/gi, '');

/** The harness stops the clock. Here it runs, so that `--time` can end a command. */
export const schism = (args: readonly string[], env = {}): ReturnType<typeof cli> =>
  cli(args, { env, clock: () => performance.now() });

export const lastJson = (lines: string) => JSON.parse(lines.trim().split('\n').at(-1) || '{}');

/** The verdict in a command's JSON, which its exit code must agree with. */
export function verdictIn(ran: Awaited<ReturnType<typeof cli>>, field = 'verdict'): Verdict {
  const { code, out, err } = ran;
  const verdict: Verdict = lastJson(out)[field];
  expect(verdict?.outcome, out + err).toBe(OUTCOMES[code] ?? code);
  return verdict;
}

export async function command(args: readonly string[], field?: string): Promise<Verdict> {
  return verdictIn(await schism([...args, '--json']), field);
}

/** What a function of the package throws, and what it prints. */
export async function called(work: () => unknown): Promise<Result> {
  const lines: string[] = [];
  const spies = (['log', 'warn'] as const).map((method) =>
    vi.spyOn(console, method).mockImplementation((line) => void lines.push(line)),
  );
  try {
    await work();
    return { outcome: 'passed', text: lines.join('\n') };
  } catch (error) {
    const { message, verdict } = error as Error & { verdict?: Verdict };
    const outcome = verdict?.outcome ?? (failureIn(message)[0] ? 'failed' : 'refused');
    return { outcome, verdict, text: [...lines, message].join('\n') };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

export async function inFolder<T>(path: string, work: () => Promise<T>): Promise<T> {
  const before = process.cwd();
  process.chdir(path);
  try {
    return await work();
  } finally {
    process.chdir(before);
  }
}
