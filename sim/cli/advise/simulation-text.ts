/** The results of `advise --simulate` as text. */
import {
  figureLines,
  outcomeText,
  remedyOf,
  verdictOf,
  type AdviceSimulation,
  type Consistency,
  type Figures,
} from '../../frontends/advice/index.ts';
import { wrapper, type Session } from '../terminal/index.ts';
import { count } from '../../report/story/index.ts';

export function simulationText(simulation: AdviceSimulation, session: Session): string {
  const { paint } = session;
  const wrap = wrapper(session);
  const { protocol, nodes, remarks, runs, seed, steady, failures } = simulation;
  const where = `${protocol} on ${count(nodes, 'node')}`;
  const head = `  ${where}, ${count(runs, 'run')} of each scenario, seed ${seed}\n`;
  const rows = failures.flatMap((failure) => {
    const { recovered, promise, scenario } = failure;
    return [
      wrap(`  ${sign(recovered, session)} `, scenario),
      wrap('      ', outcomeText(failure, promise)),
      figuresText(failure, session),
      consistencyText(failure.consistency, session),
    ];
  });
  return [
    `${paint.bold('Simulation')}${paint.dim(head)}`,
    runs > 1
      ? wrap('  ', paint.dim('± and (from–to) give 95 % intervals, where the runs support one'))
      : '',
    ...remarks.map((remark) => wrap('  ', paint.dim(remark))),
    wrap(`  ${sign(steady.operations > 0, session)} `, 'normal operation on the assumed network'),
    figuresText(steady, session),
    consistencyText(steady.consistency, session),
    ...rows,
    `\n${verdictText(simulation, session)}`,
  ].join('');
}

function figuresText(figures: Figures, session: Session): string {
  const wrap = wrapper(session);
  return figureLines(figures)
    .map((line) => wrap('      ', session.paint.dim(line)))
    .join('');
}

function consistencyText(consistency: Consistency, session: Session): string {
  const { held, promised, violation, invariants } = consistency;
  const text =
    violation ??
    (held === null
      ? `${promised}: not tested`
      : `${promised}, as guaranteed; ${count(invariants, 'invariant')} held`);
  return wrapper(session)(`      ${sign(held, session)} `, text);
}

function verdictText(simulation: AdviceSimulation, session: Session): string {
  const { paint } = session;
  const remedy = wrapper(session)('  ', remedyOf(simulation) ?? '');
  const outages = simulation.failures
    .filter(({ promise }) => promise === 'stops')
    .map(({ scenario }) => `  by design, the service stops: ${scenario}\n`)
    .join('');
  switch (verdictOf(simulation)) {
    case 'passed':
      return `${paint.good(`${paint.yes} passed`)}: every guarantee held\n${outages}`;
    case 'failed':
      return `${paint.bad(`${paint.no} failed`)}: a guarantee was violated\n`;
    case 'inconclusive':
      return `${paint.warn(`${paint.open} inconclusive`)}: a guarantee was not tested\n${remedy}`;
  }
}

function sign(good: boolean | null, { paint }: Session): string {
  if (good === null) return paint.warn(paint.open);
  return good ? paint.good(paint.yes) : paint.bad(paint.no);
}
