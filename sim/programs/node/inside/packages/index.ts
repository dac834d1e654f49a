/** The few published packages that get special treatment; docs/machine.md lists them. */
import { running } from '../../runtime.ts';
import { normalize } from '../net/arguments.ts';
import { perProcess } from '../overlay.ts';
import { refusal } from '../refusal.ts';
import type { Source } from '../running.ts';
import { createHasher } from './hashers.ts';
import { ThreadStream } from './thread-stream.ts';
import { createProxyquire, driverProblem } from './unsupported.ts';

const substitutes = new Map<string | null, (source: Source) => unknown>([
  ['bcrypt', createHasher],
  ['bcryptjs', createHasher],
  ['argon2', createHasher],
  ['@node-rs/argon2', createHasher],
  ['proxyquire', createProxyquire],
  ['thread-stream', () => ThreadStream],
  ['@sentry/profiling-node', () => ({ nodeProfilingIntegration: () => ({ name: 'Profiling' }) })],
]);

/** Returns the substitute for a file's exports, or undefined if the file should be evaluated. */
export function findSubstitute(source: Source): unknown {
  const create = substitutes.get(source.package);
  if (create === undefined || source.place.endsWith('.json')) return undefined;
  return perProcess(source.place, () => create(source));
}

/** The name of the package that contains this path. */
export const packageAt = (place: string): string | null =>
  /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(place)?.[1] ?? null;

type Connect = (...given: unknown[]) => unknown;

/**
 * A driver for an unsupported service would fail to connect, and the program would be blamed. So
 * its `net` and `tls` connect only to other programs, and otherwise report the missing support.
 * Loading a driver is allowed, because ORMs load some that they never use.
 */
export function guardDriver(name: string, module: unknown, place: string): unknown {
  const real = module as { readonly connect: Connect; readonly promises: object };
  const isLookup = /^(?:node:)?dns$/.test(name) && packageAt(place) === 'mongodb';
  const problem = isLookup
    ? 'mongodb+srv:// needs SRV records, which are not simulated: use mongodb://host'
    : /^(?:node:)?(?:net|tls)$/.test(name) && driverProblem(packageAt(place));
  if (!problem) return module;
  const refuse = () => {
    throw refusal(problem);
  };
  if (isLookup) {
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
