/** Exports a trace as a Vitest regression test, which asserts that the violated invariant holds. */
import { dirname, relative } from 'node:path';
import { isCore } from '../../compiled/index.ts';
import { draftOf } from '../../load/run/index.ts';
import { moduleNamedIn, PROGRAMS, setting, stateMachineIn } from '../../scenario/index.ts';
import { TIMEOUT } from '../../support/test-runner/index.ts';
import { runScenario, type Trace } from '../../trace/index.ts';
import { UsageError } from '../terminal/index.ts';
import { openTrace } from '../../pipeline/index.ts';

/**
 * The test embeds the scenario. Throws if the scenario alone, without the trace's events, does not
 * reproduce the violation. `out` is the path of the test, or null for standard output.
 */
export async function traceVitest(trace: Trace, out: string | null): Promise<string> {
  const { seed } = trace.header;
  const subject = await openTrace(trace);
  const { violation } = runScenario(subject.prepare(seed));
  if (violation === null) {
    const why =
      "the trace's scenario alone violates no invariant, so it cannot be exported as a test";
    throw new UsageError(`${why}; use schism replay to reproduce the recorded events`);
  }
  const { text } = draftOf(subject).with(setting({ expect: 'holds' }));
  const named = moduleNamedIn(text) ?? stateMachineIn(text);
  const module = named !== null && isCore(named) ? null : named;
  const given = ['scenario', quoted(seed), ...(module === null ? [] : ['protocol'])];
  const title = `${violation.invariant} holds: ${subject.scenario.name}`;
  const [arrow, make] =
    subject.scenario.protocol === PROGRAMS
      ? ['async () =>', 'await GeneratedScenario.open']
      : ['() =>', 'new GeneratedScenario'];
  return [
    `/** Regression test for: ${violation.message.replaceAll('*/', '* /')}. */`,
    "import { expect, test } from 'vitest';",
    "import { GeneratedScenario, runMatchers } from 'schism/property';",
    ...(module === null ? [] : [`import * as protocol from ${quoted(seenFrom(out, module))};`]),
    '',
    'expect.extend(runMatchers);',
    '',
    `const scenario = \`\n${text.trim().replaceAll(/[\\`]|\$\{/g, String.raw`\$&`)}\n\`;`,
    '',
    `test(${quoted(title)}, ${arrow} {`,
    `  const run = ${make}(${given.join(', ')});`,
    `  expect(run).toHold(${quoted(violation.invariant)});`,
    `}, ${TIMEOUT});`,
    '',
  ].join('\n');
}

/**
 * Converts the module's path, which is relative to the working directory, to an import from the
 * test file.
 */
function seenFrom(out: string | null, module: string): string {
  if (out === null) return module;
  const path = relative(dirname(out), module).replaceAll('\\', '/');
  return path.startsWith('.') ? path : `./${path}`;
}

function quoted(text: string): string {
  return `'${text.replaceAll(/[\\']/g, String.raw`\$&`).replaceAll('\n', String.raw`\n`)}'`;
}
