/** One run of a scenario, as a user sees its result. */
import type { Verdict } from '../../sim/pipeline/index.ts';
import { cli } from '../cli/harness.ts';

interface Printed {
  readonly verdict: Verdict;
  readonly violation: { readonly invariant: string; readonly message: string } | null;
  readonly covered: {
    readonly untested?: readonly string[];
    readonly operations: { readonly ok?: number };
  };
}

export async function run(scenario: object) {
  const input = JSON.stringify({ seed: 1, ...scenario });
  const { code, out, err } = await cli(['run', '-', '--no-trace', '--no-html', '--json'], {
    input,
  });
  if (code === 2 || code === 70) throw new Error(out + err);
  const { verdict, violation, covered } = JSON.parse(out) as Printed;
  return {
    code,
    violated: violation?.invariant ?? null,
    message: violation?.message,
    untested: covered.untested ?? [],
    confirmed: covered.operations.ok ?? 0,
    warnings: (verdict.warnings ?? []).map((one): string => one.code),
  };
}
