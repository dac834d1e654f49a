/** A step of a run, as the stage shows it, in one line that a test can match. */
import { nodesOf } from '../../sim/report/viewer/model/scene.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import type { Store } from '../../sim/report/viewer/model/store.ts';

/** `n1 leader t1 voted n1 [no-op t1✓, x=1] | n2 down [] | holds` */
export function outcomeOf(
  store: Store,
  step = store.count - 1,
  states = new States(store),
): string {
  const cluster = states.at(step);
  const { nodes } = nodesOf(store.panel, store.header.nodes, cluster);
  const rows = nodes.map(({ name, status, role, epochText, votedFor, cells, folded }) => {
    const entries = [...cells.values()].map(({ at, text, stage, epoch }) => {
      if (typeof at === 'string') return `${at}: ${text}`;
      const term = text === 'no-op' && store.panel.columns === 'index' ? ` t${epoch}` : '';
      return `${text}${term}${stage === 'decided' ? '✓' : ''}`;
    });
    const log = `[${[...(folded > 0 ? [`snapshot ${folded}`] : []), ...entries].join(', ')}]`;
    const words = [
      name,
      status === 'up' ? role : status,
      epochText,
      votedFor && `voted ${votedFor}`,
    ];
    return [...words.filter(Boolean), log].join(' ');
  });
  const answers = store.summary.operations.slice(0, 4).map(({ end }) => JSON.stringify(end?.value));
  const clients = answers.length > 0 ? [`answers ${answers.join(' ')}`] : [];
  return [...rows, ...clients, store.violation?.invariant ?? 'holds'].join(' | ');
}
