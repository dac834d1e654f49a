/** A trace as a test for vitest: what was violated has to hold from now on. */
import { dirname, relative } from 'node:path';
import { isCore } from '../../compiled/index.ts';
import { editScenario, moduleNamedIn, stateMachineIn, PROGRAMS } from '../../scenario/index.ts';
import { runScenario, type Trace } from '../../trace/index.ts';
import { UsageError } from '../terminal/index.ts';
import { openTrace } from '../../pipeline/index.ts';

/**
 * The scenario goes into the test as it is. Throws when it alone does not lead to the violation,
 * which only the events of the trace do then. `out`: where the test will be, null: nobody knows.
 */
export async function traceVitest(trace: Trace, out: string | null): Promise<string> {
  const { seed } = trace.header;
  const subject = await openTrace(trace);
  const { violation } = runScenario(subject.prepare(seed));
  if (violation === null) {
    const why = 'its scenario alone violates nothing, so no test can be made of it';
    throw new UsageError(`${why}; schism replay performs the events of the trace itself`);
  }
  const text = editScenario(subject.text, [{ path: ['expect'], value: 'holds' }]);
  const named = moduleNamedIn(text) ?? stateMachineIn(text);
  const module = named !== null && isCore(named) ? null : named;
  const given = ['scenario', quoted(seed), ...(module === null ? [] : ['protocol'])];
  const title = `${violation.invariant} holds: ${subject.scenario.name}`;
  const [arrow, make] =
    subject.scenario.protocol === PROGRAMS
      ? ['async () =>', 'await GeneratedScenario.open']
      : ['() =>', 'new GeneratedScenario'];
  return [
    `/** What was wrong: ${violation.message.replaceAll('*/', '* /')}. */`,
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
    '});',
    '',
  ].join('\n');
}

/** A scenario names its module as it is seen from the folder in which tests run. */
function seenFrom(out: string | null, module: string): string {
  if (out === null) return module;
  const path = relative(dirname(out), module).replaceAll('\\', '/');
  return path.startsWith('.') ? path : `./${path}`;
}

function quoted(text: string): string {
  return `'${text.replaceAll(/[\\']/g, String.raw`\$&`).replaceAll('\n', String.raw`\n`)}'`;
}
