/** `--junit` for a command that has one verdict. */
import { messagesOf } from '../../reasons/index.ts';
import type { Verdict } from '../../pipeline/index.ts';
import { firstWrongStepLine, junitText, rareLines, type TestCase } from '../../report/index.ts';
import {
  keep,
  openOutput,
  UsageError,
  writeBytes,
  type Io,
  type Output,
} from '../terminal/index.ts';

type Outcome = Pick<TestCase, 'kind' | 'lines'>;

const KINDS: Record<Verdict['outcome'], TestCase['kind']> = {
  passed: 'passed',
  failed: 'failure',
  inconclusive: 'error',
  interrupted: 'error',
};

/** What the test has left untested. */
export function gapLines({ reasons, warnings = [] }: Verdict): string[] {
  return [
    ...messagesOf(reasons).map((message) => `inconclusive: ${message}`),
    ...messagesOf(warnings).map((message) => `warning: ${message}`),
  ];
}

/** It has the same failures and gaps as the text and the JSON. */
function caseOfVerdict(verdict: Verdict): Outcome {
  const { outcome, failures } = verdict;
  const violations = failures.flatMap(({ invariant, message, needs, trace, firstWrongStep }) => [
    `${invariant} is violated: ${message}`,
    ...(firstWrongStep ? [firstWrongStepLine(firstWrongStep)] : []),
    ...rareLines(needs),
    ...(trace === null ? [] : [`trace: ${trace}`]),
  ]);
  const lines = [
    ...(outcome === 'interrupted' ? ['interrupted'] : []),
    ...violations,
    ...gapLines(verdict),
  ];
  return { kind: KINDS[outcome], lines };
}

/** A file that cannot be written must not hide a violation, so it is an error only for a pass. */
export function keepJunit(output: Output, cases: readonly TestCase[], io: Io): void {
  try {
    writeBytes(output, new TextEncoder().encode(junitText(cases)));
    keep(output);
  } catch (error) {
    if (!(error instanceof UsageError) || cases.every(({ kind }) => kind === 'passed')) throw error;
    io.note(`${error.message}\n`);
  }
}

/**
 * Does the work, and writes its verdict to `path`, if there is one. An error is written too, so
 * that CI never reads the file of an earlier pass.
 */
export async function withJunit<Result extends { readonly verdict: Verdict }>(
  path: string | undefined,
  about: Pick<TestCase, 'file' | 'name'>,
  io: Io,
  work: () => Promise<Result>,
): Promise<Result> {
  if (path === undefined) return work();
  const output = openOutput(path, 'JUnit file', [about.file]);
  const began = io.clock();
  const write = (outcome: Outcome): void => {
    const seconds = (io.clock() - began) / 1000;
    keepJunit(output, [{ ...about, seconds, ...outcome }], io);
  };
  const result = await work().catch((error: unknown) => {
    write({ kind: 'error', lines: [error instanceof Error ? error.message : String(error)] });
    throw error;
  });
  write(caseOfVerdict(result.verdict));
  return result;
}
