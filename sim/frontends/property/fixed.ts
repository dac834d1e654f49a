/** What a test from `schism trace export` calls. */
import { valuesFor, withSecrets } from '../../load/registry/index.ts';
import type { ProtocolModule } from '../../load/run/index.ts';
import { answerText, failuresText, recheck, save, type PastFailure } from '../../pipeline/index.ts';
import { Draft } from '../../scenario/index.ts';
import { maskedValue, plainStyle, reportError, resolveSecrets } from '../../support/io/index.ts';
import { printPass, referencesIn } from '../../support/io/index.ts';
import { GeneratedScenario } from './generated.ts';
import { withTestFrames } from './stack.ts';
import { subject as subjectFrom } from './subject.ts';

/**
 * Rejects if a run of this scenario, one near it, or one of a new search violates an invariant, and
 * saves that run in the folder `out`. It also rejects if the invariant of the past failure could
 * not be tested. The scenario gets today's values of its secrets.
 */
export async function assertFixed(
  scenario: string,
  past: PastFailure,
  module?: ProtocolModule,
): Promise<void> {
  const text = await withSecrets(scenario, 'scenario.yaml');
  const subject = module
    ? subjectFrom(text, module)
    : (await GeneratedScenario.open(text, past.seed)).subject;
  const valueOf = valuesFor(Draft.of(scenario));
  const search = maskedValue(past.search, (one) => resolveSecrets(one, valueOf));
  const known = { ...past, search, subject };
  const answer = await recheck(known);
  const { outcome, failure } = answer;
  if (outcome === 'not-found') {
    const names = new Set(referencesIn(scenario).map(({ name }) => name));
    // To doubt them, as a replay does, would keep the test red in every other checkout.
    if (names.size > 0)
      printPass(`with today's value of ${[...names].join(', ')}, which may not be the failure's`);
    return;
  }
  const notes: string[] = [];
  const style = plainStyle(notes);
  const place = {
    name: `${past.invariant}-${past.seed}`,
    out: undefined,
    owner: { options: scenario },
  };
  const saved =
    failure && save({ failure, shrunk: null, found: null, lengths: [] }, subject, place, style);
  const failures = saved === null ? [] : [saved];
  throw reportError(
    (shown) => `${answerText(known, answer)}\n\n${failuresText(failures, shown, { notes })}`,
    (message) => withTestFrames(() => new Error(message)),
  );
}
