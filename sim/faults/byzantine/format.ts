/** Sentences that describe Byzantine faults. */
import type { FaultAction } from '../../engine/index.ts';
import type { Fault } from '../fault.ts';
import { list, verb } from '../format.ts';
import { behaviours as described } from './behaviours.ts';

const MOST_NAMES = 4;

type Kind<K extends Fault['kind']> = Extract<Fault, { readonly kind: K }>;

/** The name of a behaviour does not say what it does, so a single one is explained. */
export function byzantineText({ nodes, behaviours }: Kind<'byzantine'>): string {
  const start = `${list(nodes)} ${verb(nodes.length, 'lies', 'lie')} from now on`;
  const [only, ...others] = behaviours;
  if (behaviours.length > MOST_NAMES) return `${start} in every way`;
  if (only === undefined || others.length > 0) return `${start} ${waysText(behaviours)}`;
  return `${start} (${only}): ${nodes.length === 1 ? 'it' : 'each'} ${described[only].title}`;
}

/** Other behaviours may still be active, so this names only the ones that end. */
export function byzantineEndText({ nodes, behaviours }: Kind<'byzantine'>): string {
  return `${list(nodes)} ${verb(nodes.length, 'stops', 'stop')} lying ${waysText(behaviours)}`;
}

/** `in 2 ways (replay, delay)` */
function waysText(behaviours: readonly string[]): string {
  const ways = behaviours.length === 1 ? 'in one way' : `in ${behaviours.length} ways`;
  return behaviours.length > MOST_NAMES ? ways : `${ways} (${behaviours.join(', ')})`;
}

/** A schedule's lie is `corrupt` by default, but one that names only a link alters no message. */
export function behaviourOf({ how, message }: Pick<Kind<'lie'>, 'how' | 'message'>): string {
  return how === 'corrupt' && !message.includes(' ') ? 'invent' : how;
}

/** The name of a message ends with this hash: `n2<-n1 AppendEntries#1f2e3d4c`. */
const CONTENT_HASH = /#[0-9a-f]{8}$/;

/** `n1 lies to n2 (corrupt): AppendEntries term=4 +1, where term is 4 instead of 3`. */
export function lieText(fault: Kind<'lie'>, done: FaultAction): string {
  const [who = '', type = ''] = fault.message.replace(CONTENT_HASH, '').split(' ');
  const [to = '', from = ''] = who.split('<-');
  if (fault.silence === true) return `${from} withholds its ${type} from ${to}`;
  if (fault.byUs !== undefined) return `${from} sends its ${type} to ${to} late (${fault.how})`;
  const { told = '', truth = '', as } = done as { told?: string; truth?: string; as?: string };
  const { changed } = done as { changed?: string };
  const start = `${from} lies to ${to} (${behaviourOf(fault)})`;
  if (type === '') return `${start}: it makes up ${as ?? 'a message'} ${told}`.trimEnd();
  if (changed !== undefined) {
    const message = `${as ?? type} ${told.replace(/#[0-9a-f]+$/, '')}`.trimEnd();
    const also = fault.also === true ? '; the true message is sent too' : '';
    return `${start}: ${message}, where ${changed}${also}`;
  }
  // Traces of earlier versions do not record the changed fields.
  const field = fault.field === undefined ? '' : ` (${fault.field} differs)`;
  const relation = fault.also === true ? 'and' : 'not';
  const [said, was] =
    as === undefined ? [`${type} ${told}`, truth] : [`${as} ${told}`, `${type} ${truth}`];
  return `${start}: ${said}, ${relation} ${was}${field}`;
}

export function byzantineNodeText({ kind, nodes }: Kind<'amnesia'> | Kind<'twin'>): string {
  const many = nodes.length;
  if (kind === 'twin') {
    const switches = verb(
      many,
      'switches to its twin, a second instance',
      'switch to their twins, second instances',
    );
    return `${list(nodes)} ${switches} with the same identity`;
  }
  const starts = verb(many, 'restarts with an empty disk', 'restart with empty disks');
  return `${list(nodes)} ${starts} (amnesia)`;
}

export const byzantineFaultsEnd = 'no node lies any more';
