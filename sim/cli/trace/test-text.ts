/** Exports a trace as a Vitest regression test, which asserts that the violated invariant holds. */
import { dirname } from 'node:path';
import { isCore } from '../../compiled/index.ts';
import { isClassFile } from '../../load/registry/index.ts';
import {
  referrerOfAll,
  replacedInDraft,
  sourcesOf,
  withoutSecrets,
} from '../../load/registry/index.ts';
import { draftOf } from '../../load/run/index.ts';
import { Draft, moduleNamedIn, setting, stateMachineIn } from '../../scenario/index.ts';
import { maskSecrets, secretReferrer, writtenPath } from '../../support/io/index.ts';
import { TIMEOUT } from '../../support/test-runner/index.ts';
import { printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';
import { UsageError } from '../terminal/index.ts';
import { knownIn, openTrace, publicNames, recheck } from '../../pipeline/index.ts';
import { replacedInChanges } from '../../pipeline/index.ts';

/**
 * The test embeds the scenario. `out` is its path, or null for standard output. Returns null if the
 * scenario does not lead to the violation, and throws if the trace has none.
 */
export async function traceVitest(trace: Trace, out: string | null): Promise<string | null> {
  const known = knownIn(trace, await openTrace(trace));
  if (known === null)
    throw new UsageError('no invariant is violated in this trace, so it makes no regression test');
  const answer = await recheck(known, undefined, { goesPastOthers: true });
  if (answer.failure === null) return null;
  const { subject, isLost: _, search, ...rest } = known;
  const refer = secretReferrer(publicNames(subject, known.invariant));
  const toSource = referrerOfAll(sourcesOf(draftOf(subject)));
  const changes = replacedInChanges(search?.changes ?? {}, (text) => refer(toSource(text)));
  const past = { ...rest, search: search && { ...search, changes } };
  const { violation } = answer.failure;
  const stated = withoutSecrets(draftOf(subject).with(setting({ expect: 'holds' })).text);
  const { text } = replacedInDraft(Draft.of(stated), refer);
  const named = moduleNamedIn(text) ?? stateMachineIn(text);
  const module = named !== null && (isCore(named) || isClassFile(named)) ? null : named;
  const given = ['scenario', 'failure', ...(module === null ? [] : ['protocol'])];
  const title = `${violation.invariant} holds: ${subject.scenario.name}`;
  const message = printable(maskSecrets(violation.message)).replaceAll('*/', '* /');
  const literal = text
    .trim()
    .replaceAll(/[\\`]|\$\{/g, String.raw`\$&`)
    .replaceAll('\r', '\\r');
  return [
    `/** Regression test for: ${message}. */`,
    "import { test } from 'vitest';",
    "import { assertFixed } from 'schism/property';",
    ...(module === null
      ? []
      : [`import * as protocol from ${JSON.stringify(seenFrom(out, module))};`]),
    '',
    `const scenario = \`\n${literal}\n\`;`,
    '',
    `const failure = ${JSON.stringify(past, null, 2)};`,
    '',
    `test(${JSON.stringify(title)}, async () => {`,
    `  await assertFixed(${given.join(', ')});`,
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
  return writtenPath(dirname(out), module);
}
