/** node:dns. Only the cluster's nodes have names. */
import dns from 'node:dns';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { expectHints, expectOptions, expectPort, familyNumber } from '../net/arguments.ts';
import type { Options as Connecting } from '../net/arguments.ts';
import { lookupError, addressesOf } from '../net/errors.ts';
import { isLoopback, lookUp, lookupFails, ownerOf } from '../../../machine/net/names.ts';
import { perProcess } from '../overlay.ts';
import { advise } from '../refusal.ts';
import { expectType, missing, wrongType, wrongValue } from '../wrong-argument.ts';
import { running } from '../../runtime.ts';
import { cost, promisedWork } from './thread-pool.ts';

type Callback = (error: unknown, ...found: unknown[]) => void;
interface Options {
  readonly all?: boolean;
  readonly ttl?: boolean;
  readonly family?: number | string;
  readonly order?: string;
  readonly hints?: number;
}
type Query = (name: string, options?: never) => object;

const ORDERS: readonly unknown[] = ['verbatim', 'ipv4first', 'ipv6first'];
const SERVICES: Readonly<Record<number, string>> = { 22: 'ssh', 80: 'http', 443: 'https' };
const settings = () => perProcess('dns', () => ({ order: 'verbatim', servers: ['10.0.0.254'] }));

function queryError(code: string, name: string, record: string): Error {
  return Object.assign(lookupError(code, name, `query${record}`), { errno: undefined });
}

/** A query to the name server. Nodes have one IPv4 address each, and no other records. */
function query(name: string, record: string): string {
  const found = lookUp(name, running());
  if (typeof found !== 'string' && record === 'A') return found[0] as string;
  const code = found === 'EAI_AGAIN' ? 'ESERVFAIL' : typeof found === 'string' ? found : 'ENODATA';
  throw queryError(code, name, record);
}

function nameOf(address: string, syscall: string): string {
  if (isLoopback(address)) return 'localhost';
  const fails = lookupFails(running());
  const name = fails ? null : ownerOf(address, running());
  if (name === null) throw lookupError(fails ? 'EAI_AGAIN' : 'ENOTFOUND', address, syscall);
  return name;
}

function expectHostname(name: unknown): void {
  if (!name) throw wrongValue('hostname', name, 'must be a non-empty string');
}

/** The functions that use the system's resolver. A `Resolver` object does not have them. */
const lookups: Record<string, Query> = {
  lookup(name, given?: Options | number | null) {
    const options: Options = typeof given === 'number' ? { family: given } : (given ?? {});
    expectHostname(name);
    const found = addressesOf(name, familyNumber(options.family));
    if (!Array.isArray(found)) throw found as Error;
    const all = found.map((address: string) => ({ address, family: isIP(address) }));
    if ((options.order ?? settings().order) === 'ipv6first') all.reverse();
    return options.all === true ? all : (all[0] as object);
  },
  lookupService: (address, port?: number) => ({
    hostname: nameOf(address, 'getnameinfo'),
    service: SERVICES[Number(port)] ?? String(port),
  }),
};

const queries: Record<string, Query> = {
  resolve: (name, type: string = 'A') => [
    query(name, type.slice(0, 1) + type.slice(1).toLowerCase()),
  ],
  resolve4: (name, options?: Options) => [
    options?.ttl === true ? { address: query(name, 'A'), ttl: 60 } : query(name, 'A'),
  ],
  reverse(address) {
    if (isIP(address) === 0) throw lookupError('EINVAL', address, 'getHostByAddr');
    return [nameOf(address, 'getHostByAddr')];
  },
};
const RECORDS = 'Aaaa Any Caa Cname Mx Naptr Ns Ptr Soa Srv Tlsa Txt'.split(' ');
for (const record of RECORDS) {
  queries[`resolve${record === 'Aaaa' ? 6 : record}`] = (name) => [query(name, record)];
}

/** Invalid arguments throw synchronously, even in the promise forms. */
function checkArguments(call: string, name: unknown, second: unknown): void {
  if (call === 'lookupService') {
    if (second === undefined) throw missing('The "address" and "port" arguments must be specified');
    if (isIP(name as string) === 0) throw wrongValue('address', name, 'is invalid');
    return expectPort('Port', second);
  }
  if (call === 'lookup') return checkLookup(name, second ?? {});
  if (call === 'resolve' && second !== undefined) {
    expectType('rrtype', 'string', second);
    const isKnown = ['A', ...RECORDS].some((record) => record.toUpperCase() === second);
    if (!isKnown) throw wrongValue('rrtype', second, 'is invalid');
  }
  expectType('name', 'string', name);
}

function checkLookup(name: unknown, given: unknown): void {
  if (name) expectType('hostname', 'string', name);
  const isFamily = typeof given === 'number';
  if (!isFamily && typeof given !== 'object') {
    throw wrongType('options', 'of type object or integer', given);
  }
  const options = (isFamily ? { family: given } : given) as Options;
  const { family, hints, order } = options;
  expectOptions(options, { hints: 'number', all: 'boolean', verbatim: 'boolean' });
  if (hints) expectHints(hints);
  if (![0, 4, 6, 'IPv4', 'IPv6'].includes(family ?? 0)) {
    throw wrongValue(isFamily ? 'family' : 'options.family', family, 'must be one of: 0, 4, 6');
  }
  expectOrder('options.order', order ?? 'verbatim');
}

function expectOrder(name: string, order: unknown): void {
  const reason = "must be one of: 'verbatim', 'ipv4first', 'ipv6first'";
  if (!ORDERS.includes(order)) throw wrongValue(name, order, reason);
}

const withPromise = (ask: Query) => (name: string, options?: never) =>
  promisedWork(`the DNS lookup of ${name}`, () => ask(name, options), cost.lookup);

type Answer = (name: string, options?: never) => Promise<object>;

function withCallback(promised: Answer, method: string): unknown {
  function call(this: unknown, name: string, ...rest: unknown[]): void {
    const callback = rest.pop() as Callback;
    expectType('callback', 'function', callback);
    // The promise form rejects instead.
    if (method === 'lookup') expectHostname(name);
    promised.call(this, name, rest[0] as never).then(
      (all) =>
        process.nextTick(callback, null, ...(Array.isArray(all) ? [all] : Object.values(all))),
      (error: unknown) => process.nextTick(callback, error),
    );
  }
  return Object.assign(call, { [promisify.custom]: promised });
}

/** A resolver counts how often it was cancelled. */
type Caller = { readonly cancels?: number } | undefined;

function answerTo(call: string, ask: Query): Answer {
  const promised = withPromise(ask);
  return function (this: Caller, name, options) {
    checkArguments(call, name, options);
    const before = this?.cancels;
    if (before === undefined) return promised(name, options);
    return promised(name, options).finally(() => {
      if (this?.cancels !== before) throw queryError('ECANCELLED', name, '');
    });
  };
}

function checkedServers(servers: readonly string[]): string[] {
  // Node's own resolver validates and normalizes the list. It sends nothing without a query.
  const real = new dns.Resolver();
  real.setServers(servers);
  advise("dns.setServers is not simulated: the cluster's own DNS answers all queries");
  return [...real.getServers()];
}

function moduleOf(form: (answer: Answer, method: string) => unknown): object {
  const callsOf = (all: Record<string, Query>) =>
    Object.fromEntries(
      Object.entries(all).map(([call, ask]) => [call, form(answerTo(call, ask), call)]),
    );
  class Resolver {
    cancels = 0;
    private servers = settings().servers;
    constructor(options?: dns.ResolverOptions) {
      // Node's own resolver validates the options, which have no effect here.
      if (options !== undefined) void new dns.Resolver(options);
    }
    cancel(): void {
      this.cancels++;
    }
    getServers(): string[] {
      return [...this.servers];
    }
    setServers(servers: readonly string[]): void {
      this.servers = checkedServers(servers);
    }
    /** This has no effect, because a machine has only one address. */
    setLocalAddress(...addresses: [string, string]): void {
      new dns.Resolver().setLocalAddress(...addresses);
    }
  }
  Object.assign(Resolver.prototype, callsOf(queries));
  const constants = Object.entries(dns).filter(([name]) => name === name.toUpperCase());
  return {
    ...Object.fromEntries(constants),
    ...callsOf({ ...lookups, ...queries }),
    Resolver,
    getDefaultResultOrder: () => settings().order,
    setDefaultResultOrder(order: string) {
      expectOrder('dnsOrder', order);
      settings().order = order;
    },
    getServers: () => [...settings().servers],
    setServers: (servers: readonly string[]) => void (settings().servers = checkedServers(servers)),
  };
}

export const dnsPromises = moduleOf((answer) => answer);
export const dnsModule = { ...moduleOf(withCallback), promises: dnsPromises };

/** The current program's replacement of `dns.lookup`, if it has one. Sockets use it, as in Node. */
export const replacedLookup = (): Connecting['lookup'] =>
  running().own.patches.get(dnsModule)?.['lookup'] as Connecting['lookup'];
