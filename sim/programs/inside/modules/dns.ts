/** node:dns for a world in which only the cluster's nodes have names. */
import dns from 'node:dns';
import { promisify } from 'node:util';
import { lookUp, notFound, ownerOf } from '../net/index.ts';
import { cost, promisedWork } from './thread-pool.ts';

type Callback = (error: unknown, ...found: unknown[]) => void;
type Options = { readonly all?: boolean; readonly ttl?: boolean } | null;
type Question = (name: string, options?: never) => object;

function found(name: string): string {
  const address = lookUp(name);
  if (address === null) throw notFound(name);
  return address;
}
/** Nodes have one address each, and no other records. */
function noRecord(hostname: string): never {
  const code = lookUp(hostname) === null ? 'ENOTFOUND' : 'ENODATA';
  throw Object.assign(new Error(`query ${code} ${hostname}`), { code, hostname });
}

const questions: Record<string, Question> = {
  lookup(name, options?: Options) {
    const one = { address: found(name), family: 4 };
    return options?.all === true ? [one] : one;
  },
  resolve: (name, type: string = 'A') => (type === 'A' ? [found(name)] : noRecord(name)),
  resolve4: (name, options?: Options) => [
    options?.ttl === true ? { address: found(name), ttl: 60 } : found(name),
  ],
  reverse: (address) => [ownerOf(address) ?? noRecord(address)],
};
for (const record of [
  '6',
  'Any',
  'Caa',
  'Cname',
  'Mx',
  'Naptr',
  'Ns',
  'Ptr',
  'Soa',
  'Srv',
  'Txt',
]) {
  questions[`resolve${record}`] = noRecord;
}

const withPromise = (ask: Question) => (name: string, options?: never) =>
  promisedWork(`the DNS lookup of ${name}`, () => ask(name, options), cost.lookup);

function withCallback(ask: Question): unknown {
  const promised = withPromise(ask);
  const call = (name: string, ...rest: unknown[]) => {
    const callback = rest.pop() as Callback;
    promised(name, rest[0] as never).then(
      (all) =>
        process.nextTick(callback, null, ...(Array.isArray(all) ? [all] : Object.values(all))),
      (error: unknown) => process.nextTick(callback, error),
    );
  };
  return Object.assign(call, { [promisify.custom]: promised });
}

function moduleOf(answering: (ask: Question) => unknown): object {
  const calls = {
    ...Object.fromEntries(Object.entries(questions).map(([name, ask]) => [name, answering(ask)])),
    setDefaultResultOrder() {},
    getDefaultResultOrder: () => 'verbatim',
    getServers: () => [],
    setServers() {},
  };
  class Resolver {
    cancel(): void {}
  }
  Object.assign(Resolver.prototype, calls);
  const constants = Object.entries(dns).filter(([name]) => name === name.toUpperCase());
  return { ...Object.fromEntries(constants), ...calls, Resolver };
}

export const dnsPromises = moduleOf(withPromise);
export const dnsModule = { ...moduleOf(withCallback), promises: dnsPromises };
