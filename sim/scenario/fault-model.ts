/** The fault model as users write it: in a scenario, in `simulate`, and in `--faults`. */
import { z } from 'zod';
import { nodeName } from '../engine/index.ts';
import {
  endsProcess,
  faultNames,
  isOnLinks,
  reachesClients,
  targetOf,
  typicalFaultOf,
} from '../faults/index.ts';
import type { FaultModel, FaultName } from '../faults/index.ts';
import type { Located, Path } from './check/issues.ts';
import { peersOf, type Machine } from './peers.ts';
import { CLIENT } from './phases.ts';
import { hostNames } from './schema/programs.ts';
import { hint } from './suggest.ts';

const targetName = z.string().describe('A program, one of its hosts, or a node.');
const kindName = z.string().meta({ description: 'A kind of fault.', examples: [...faultNames] });

export const statedFaults = z
  .union(
    [
      z.array(kindName),
      z.record(
        z.string(),
        z
          .union([z.boolean(), targetName, z.array(targetName)], {
            error: 'expected true, or the programs or nodes that this kind may hit',
          })
          .describe('The programs or nodes that this kind may hit; true: all of them.'),
      ),
    ],
    { error: 'expected kinds of faults, [kill, pause], or { kill: [worker], pause: true }' },
  )
  .describe(
    'The fault model: the only faults that a search may inject. Either a list, ' +
      '[kill, partition], or a mapping from kinds to targets, { kill: [worker], pause: true }.',
  );

export type StatedFaults = z.output<typeof statedFaults>;

/** Whether the value of `faults` is a fault model rather than a timeline. */
export function isFaultModel(faults: unknown): boolean {
  if (Array.isArray(faults)) {
    return faults.length > 0 && faults.every((one) => typeof one === 'string');
  }
  return typeof faults === 'object' && faults !== null && !('at' in faults || 'when' in faults);
}

interface Target extends Machine {
  readonly ready?: unknown;
  readonly next?: readonly string[];
}

/** The possible targets of faults: programs, or the nodes of a protocol. */
export interface Cluster {
  readonly programs?: Readonly<Record<string, Target>> | undefined;
  readonly nodes: number;
  readonly versions?: number | undefined;
  /** Those of a protocol's workload. Loss and delay hit their links too. */
  readonly clients?: number | undefined;
  /** A fault that ends a process hits these programs only if it names them. */
  readonly volatile?: readonly string[];
}

/** Faults do not hit clients and jobs. */
export const isSpared = ({ run, ready }: Target): boolean => run === CLIENT || ready === 'exit';

/** Resolves the model to node names, drops impossible kinds, and returns all mistakes. */
export function resolveFaults(
  stated: StatedFaults,
  cluster: Cluster,
  path: Path = [],
): { readonly model: FaultModel; readonly problems: Located[] } {
  const { programs = {} } = cluster;
  const nodes = nodesOf(cluster);
  const spared = Object.entries(programs).filter(([, one]) => isSpared(one));
  const safe = [...spared.map(([name]) => name), ...hostNames(Object.fromEntries(spared))];
  const exposed = nodes.filter((node) => !safe.includes(node));
  const volatile = (cluster.volatile ?? []).flatMap((name) =>
    hostNames({ [name]: programs[name] ?? {} }),
  );
  const known = [...new Set([...Object.keys(programs), ...nodes])];
  const model: Record<string, readonly string[]> = {};
  const problems: Located[] = [];
  const impossible: Located[] = [];
  const entries = Array.isArray(stated)
    ? stated.map((kind, i) => ({ kind, place: [...path, i], targets: true }))
    : Object.entries(stated).map(([kind, targets]) => ({ kind, place: [...path, kind], targets }));
  for (const { kind, place, targets } of entries) {
    const restarts = endsProcess(kind as FaultName) || kind === 'new-address';
    const anywhere = exposed.filter((node) => !restarts || !volatile.includes(node));
    const names = typeof targets === 'boolean' ? (targets ? anywhere : []) : [targets].flat();
    const hosts = names.flatMap((name, i) => {
      if (!safe.includes(name)) {
        if (Object.hasOwn(programs, name)) return hostNames({ [name]: programs[name] ?? {} });
        if (nodes.includes(name)) return [name];
      }
      const what = cluster.programs === undefined ? 'node' : 'program';
      const message = safe.includes(name)
        ? `"${name}" is a client or a job, which faults do not hit: name a service`
        : `there is no ${what} "${name}"${hint(name, known, 'there are')}`;
      problems.push({ path: Array.isArray(targets) ? [...place, i] : place, at: 'value', message });
      return [];
    });
    if (!faultNames.includes(kind as FaultName)) {
      const near = hint(kind, faultNames);
      const advice = near.startsWith(';') ? near : ` (there are: ${faultNames.join(', ')})`;
      problems.push({ path: place, at: 'key', message: `there is no fault "${kind}"${advice}` });
    } else if (hosts.length > 0) {
      const able = kind === 'upgrade' ? hosts.filter((host) => hasUpgrade(host, cluster)) : hosts;
      const why = whyImpossible(kind as FaultName, able, cluster);
      if (why === null) model[kind] = nodes.filter((node) => able.includes(node));
      else impossible.push({ path, at: 'value', message: `${kind} ${why}` });
    }
  }
  // A test in which none of its faults can happen would always pass.
  if (Object.keys(model).length === 0) problems.push(...impossible);
  if (cluster.programs === undefined || model['destroy'] === undefined) return { model, problems };
  const sizeOf = (host: string) => peersOf(host, programs, namesLosses(stated)).length;
  const { destroy: lost = [], wipe: wiped = [], ...others } = model;
  // The only machine of a service has to return. A member of a quorum may not return without its
  // votes, unless the test allows that by name.
  const destroy = lost.filter((host) => sizeOf(host) > 1);
  const wipe = nodes.filter(
    (host) => wiped.includes(host) || (lost.includes(host) && sizeOf(host) < 3),
  );
  const losses = { ...(destroy.length > 0 && { destroy }), ...(wipe.length > 0 && { wipe }) };
  return { model: { ...others, ...losses }, problems };
}

/** The kinds that a valid model allows, also those that `resolveFaults` leaves out. */
export function namedKindsOf(stated: StatedFaults): FaultName[] {
  if (Array.isArray(stated)) return stated as FaultName[];
  const isAllowed = (kind: string) => [stated[kind]].flat().some(Boolean);
  return Object.keys(stated).filter(isAllowed) as FaultName[];
}

/** False if `destroy` may hit any machine. */
export function namesLosses(stated: StatedFaults = []): boolean {
  return Array.isArray(stated) ? !stated.includes('destroy') : stated['destroy'] !== true;
}

export function nodesOf({ programs, nodes }: Cluster): string[] {
  return programs ? hostNames(programs) : Array.from({ length: nodes }, (_, i) => nodeName(i));
}

function hasUpgrade(host: string, { programs, versions = 1 }: Cluster): boolean {
  if (programs === undefined) return versions > 1;
  return Object.entries(programs).some(
    ([name, one]) => (one.next ?? []).length > 0 && hostNames({ [name]: one }).includes(host),
  );
}

/** A kind that merely cannot hit these nodes stays in the model, and gives a gap. */
function whyImpossible(kind: FaultName, hosts: readonly string[], cluster: Cluster) {
  const { isOnlyForPrograms, needs } = targetOf(typicalFaultOf(kind));
  if (isOnlyForPrograms && cluster.programs === undefined) return 'needs programs';
  if (hosts.length === 0) return `needs ${needs}`;
  if (reachesClients(kind) && cluster.programs === undefined && cluster.clients) return null;
  return isOnLinks(kind) && nodesOf(cluster).length === 1 ? 'needs two machines' : null;
}
