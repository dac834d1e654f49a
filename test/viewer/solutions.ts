/** A solution of each shipped challenge, in the order of the course. */
import type { Action } from '../../sim/report/viewer/live/request.ts';
import { Session } from '../../sim/report/viewer/live/session.ts';
import { timeOut } from '../../sim/report/viewer/live/timeouts.ts';
import type { Challenge } from '../../sim/report/viewer/model/challenge.ts';
import { heal, movedAcross, toggledLink } from '../../sim/report/viewer/page/stage/selection.ts';

/**
 * The nodes and buttons to click. A number is a time on the timeline, in milliseconds, and `=`
 * chooses a request.
 */
export const SOLUTIONS = {
  'lessons/quorum-of-half': 'n1, split off, n2, switch sides, time out, n3, time out, 100',
  'lessons/vote-forgotten':
    'n1, cut a link, n3, n1, time out, 20, n2, crash, restart, n3, time out, 100',
  'lessons/term-forgotten':
    'n1, cut a link, n3, n1, time out, 20, n2, crash, restart, n3, time out, 100',
  'lessons/vote-from-the-past':
    'n1, cut a link, n3, n1, time out, 20, n3, time out, time out, 24, n1, time out, 100',
  'lessons/gap-in-the-log': 'n3, crash, n1, time out, 100, n3, restart, n1, send, 200',
  'lessons/short-log-wins': 'n3, crash, 500, restart, time out, time out, 600',
  'lessons/leader-tidies-up': 'n1, time out, 70, n2, time out, 200',
  'lessons/commit-beyond-proof': 'n1, time out, 32, split off, n2, time out, 150, heal, 300',
  'raft/membership-one-step': 'n1, time out, 100, n2, split off, n3, switch sides, n1, send, 900',
  'raft/single-change-2015':
    'n1, time out, 32, split off, send, n2, time out, 70, n3, switch sides, ' +
    'n2, =change-membership remove=n1, send, 900',
  'lessons/paxos-adopt':
    'n3, crash, n1, time out, 50, send, 250, crash, n3, restart, time out, 300, send, 400',
  'lessons/paxos-promise-forgotten':
    'n1, cut a link, n3, n1, time out, 40, n3, time out, 62, n2, crash, restart, ' +
    'n1, send, 82, n3, send, 200',
  'lessons/equivocating-primary': 'n1, Byzantine, send, send, 500',
  'lessons/pbft-view-change':
    'n2, split off, n1, send, 65, heal, crash, n2, send, time out, n3, send, time out, 500',
  'transactions/heuristic-decision': 'n1, send, 85, n3, split off, 900',
  'transactions/three-phase-commit-partition': 'n1, send, 100, n3, split off, 900',
  'consistent-cut/money-in-flight-lost': 'n2, send, n1, =snapshot, send, 200',
};

/** Does without a browser what the clicks of a solution do. */
export function sessionAfter(solution: string, { setup, requests }: Challenge): Session {
  const session = new Session(setup);
  const steps = solution.split(', ');
  let chosen = 0;
  let command = requests?.[0] ?? null;
  let sent = 0;
  const actionsOf = (step: string): Action[] => {
    const { scene } = session.moment();
    const node = `n${chosen + 1}`;
    if (/^n\d$/.test(step)) return toggledLink(scene, chosen, Number(step[1]) - 1);
    if (step === 'time out') return scene.nodes.slice(chosen, chosen + 1).flatMap(timeOut);
    if (step === 'split off' || step === 'switch sides') return movedAcross(scene, chosen);
    if (step === 'heal') return [heal];
    if (step === 'send') return [{ type: 'request', node, command: command ?? `put x ${++sent}` }];
    return [{ type: step.toLowerCase(), node } as Action];
  };
  for (const [i, step] of steps.entries()) {
    if (/^\d+$/.test(step)) session.go(1000 * Number(step));
    else if (step.startsWith('=')) command = step.slice(1);
    else if (/^n\d$/.test(step) && steps[i - 1] !== 'cut a link') chosen = Number(step[1]) - 1;
    else if (step !== 'cut a link') for (const action of actionsOf(step)) session.act(action);
  }
  return session;
}
