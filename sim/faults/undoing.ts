/**
 * The text of a fault where it depends on the world. An end may find nothing to undo, because a
 * `heal` came first or a shrink has removed its start. Or it may leave other faults in force.
 */
import type { FaultAction, World } from '../engine/index.ts';
import { problemsOf } from './effects/disks.ts';
import { LinkRule, sparesClients } from './effects/links.ts';
import type { Fault, MessageFault } from './fault.ts';
import { list, ms, verb } from './format.ts';
import { linkKinds } from './kinds/links.ts';
import { textOfEffect } from './in-vain.ts';
import { familyOf, faultText } from './kinds/table.ts';
import { endsRandomFaults } from './plan.ts';

/** Like `faultText`, for the world's latest fault. It tells the end only of what was in force. */
export function latestFaultText(world: World, done: FaultAction): string | null {
  const { kind, what, ppm, nodes } = done;
  const { length } = world.nodes;
  if (kind === 'clock-drift' && ppm === 0) {
    const hadDrift = (node: string) => (lastUnhealed(world, kind, node)?.['ppm'] ?? 0) !== 0;
    return faultText({ ...done, nodes: (nodes as string[]).filter(hadDrift) }, length);
  }
  // The stall of a failpoint outlasts a `heal`.
  const isIdle = kind === 'end' && what !== 'failpoint' && !lastUnhealed(world, what as string);
  const text = isIdle ? null : textOfEffect(world, done);
  const prolonged = done['prolonged'] as readonly string[] | undefined;
  if (prolonged !== undefined) {
    const stay = `${list(prolonged)} ${verb(prolonged.length, 'stays', 'stay')}`;
    const longer = `${stay} ${kind === 'pause' ? 'paused' : 'down'} for longer`;
    return text === null ? longer : `${text}; ${longer}`;
  }
  if (text === null) return null;
  if (kind === 'end') return partialEndText(world, done['fault'] as Fault) ?? text;
  if (world.struck !== null && endsRandomFaults(world.struck.action))
    return `fault injection stops: ${text}`;
  const isSparing = kind in linkKinds && sparesClients(world, done as MessageFault);
  return isSparing ? `${text}; the links of clients are spared` : text;
}

/** Null if no other fault of its sort goes on where this one has ended. */
function partialEndText(world: World, fault: Fault): string | null {
  if (fault.kind in linkKinds) {
    const goesOn = world.network.inForce.some((rule) => rule instanceof LinkRule);
    return goesOn ? `the ${fault.kind} fault ends, and other link faults go on` : null;
  }
  if (fault.kind !== 'disk' && fault.kind !== 'clock-step') return null;
  const nodes = world.nodes.filter(({ id }) => fault.nodes.includes(id));
  const names = list(fault.nodes);
  if (fault.kind === 'disk') {
    const left = new Set(nodes.flatMap(({ disk }) => problemsOf(disk)));
    return left.size === 0
      ? null
      : `one disk fault of ${names} ends; still in force: ${list([...left])}`;
  }
  const isWrong = nodes.some(({ clock }) => clock.read(world.now) !== world.now);
  return isWrong ? `the clock jump of ${ms(fault.byUs)} at ${names} is undone` : null;
}

/** The last earlier fault of a kind, at `node` if given. Null if a `heal` has ended it. */
function lastUnhealed({ struck }: World, kind: string, node?: string): FaultAction | null {
  for (let link = struck?.before; link; link = link.before) {
    const { done } = link;
    if ('skipped' in done) continue;
    if (done.kind === 'heal' && ['all', familyOf(kind)].includes(done['what'] as string)) break;
    if (done.kind === kind && (!node || (done['nodes'] as string[]).includes(node))) return done;
  }
  return null;
}
