/** A recommendation as text. */
import { outputOf, type Advice } from '../../advisor/index.ts';
import { wrapper, type Session } from '../terminal/index.ts';
import { list } from '../../faults/index.ts';
import { count } from '../../report/story/index.ts';

export function adviceText(file: string, advice: Advice, session: Session): string {
  const { paint } = session;
  const { situation } = advice;
  const { protocol, configuration, failure_scenarios: failures } = outputOf(advice);
  const wrap = wrapper(session);
  const regions = situation.regions.length > 1 ? ` in ${list(situation.regions)}` : '';
  const lies = situation.byzantine ? 'be Byzantine' : 'fail';
  const head = [
    file,
    situation.problem.replace('_', ' '),
    `${count(situation.nodes, 'node')}${regions}, ${situation.failures} may ${lies}`,
    situation.consistency,
    `${situation.latencyMs} ms`,
  ].join(' · ');
  const values = Object.entries(configuration).map(
    ([name, value]) => `  ${name.padEnd(12)}  ${value}\n`,
  );
  const scenarios = failures.flatMap(({ scenario, behavior, recovery }) => [
    wrap('  ', scenario),
    wrap(paint.dim('    behavior  '), behavior),
    wrap(paint.dim('    recovery  '), recovery),
  ]);
  return [
    `${paint.bold(head)}\n\n`,
    `${paint.bold('Protocol')}  ${paint.good(protocol.name)}\n`,
    wrap('  ', protocol.description),
    wrap(paint.dim('  guarantee: '), protocol.correctness_guarantee),
    `\n${paint.bold('Configuration')}\n`,
    ...values,
    `\n${paint.bold('Failure scenarios')}\n`,
    ...scenarios,
    `\n${paint.bold('Why')}\n`,
    ...advice.rationale.flatMap(({ rule, decides, because, source }) => [
      `  ${rule}${paint.dim(` (${decides})`)}\n`,
      wrap('    ', because),
      wrap(paint.dim('    source: '), paint.dim(source)),
    ]),
  ].join('');
}
