/** The few published packages that get special treatment; docs/frameworks.md lists them. */
import { running } from '../../runtime.ts';
import { normalize } from '../net/arguments.ts';
import { perProcess } from '../overlay.ts';
import { refusal } from '../refusal.ts';
import type { Source } from '../running.ts';
import { createHasher } from './hashers.ts';
import { ThreadStream } from './thread-stream.ts';
import { driverProblem } from './unsupported.ts';

const substitutes = new Map<string | null, (source: Source) => unknown>([
  ['bcrypt', createHasher],
  ['bcryptjs', createHasher],
  ['argon2', createHasher],
  ['@node-rs/argon2', createHasher],
  ['thread-stream', () => ThreadStream],
  ['@sentry/profiling-node', () => ({ nodeProfilingIntegration: () => ({ name: 'Profiling' }) })],
]);

/** What a program gets in the place of a file's exports; undefined: the file is evaluated. */
export function findSubstitute(source: Source): unknown {
  const create = substitutes.get(source.package);
  if (create === undefined || source.place.endsWith('.json')) return undefined;
  return perProcess(source.place, () => create(source));
}

/** The package of the file at a place. */
export const packageAt = (place: string): string | null =>
  /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(place)?.[1] ?? null;

type Connect = (...given: unknown[]) => unknown;

/**
 * Without its server a driver fails, and the service would be blamed. So a driver's `net` and `tls`
 * connect only to other programs. Loading a driver is harmless: ORMs load some that they never use.
 */
export function guardDriver(name: string, module: unknown, place: string): unknown {
  const problem = /^(?:node:)?(?:net|tls|dns)$/.test(name) && driverProblem(packageAt(place));
  if (!problem) return module;
  const refuse = () => {
    throw refusal(problem);
  };
  const real = module as { readonly connect: Connect; readonly promises: object };
  if (name.endsWith('dns')) {
    // mongodb+srv:// addresses begin with this lookup.
    return { ...real, promises: { ...real.promises, resolveSrv: refuse, resolve: refuse } };
  }
  const connect: Connect = (...given) => {
    const { id, startOptions } = running();
    const [{ host = '' }] = normalize(given);
    const peer = startOptions.hosts.node(startOptions.hosts.address(host) ?? host);
    return peer === null || peer === id ? refuse() : real.connect(...given);
  };
  return { ...real, connect, createConnection: connect };
}
