/** The conversation adapter for protocols that provide their own `summary` of a node. */
import { erase } from '../../../sim/engine/index.ts';
import { broadcast } from '../../../protocols/broadcast/api.ts';
import { consistentCut } from '../../../protocols/consistent-cut/api.ts';
import { overload } from '../../../protocols/overload/api.ts';
import { quorumRegister } from '../../../protocols/quorum-register/api.ts';
import { defaultOptions as registerOptions } from '../../../protocols/quorum-register/options.ts';
import { twoGenerals } from '../../../protocols/two-generals/index.ts';
import { uniqueIds } from '../../../protocols/unique-ids/api.ts';
import type { Dialect } from '../dialect.ts';

type PlainAdapter = Pick<Dialect, 'protocol' | 'timeout'> &
  Partial<Pick<Dialect, 'flags' | 'numbers' | 'commands'>> & { readonly options: object };

function plainDialect({ protocol, options, ...words }: PlainAdapter): Dialect {
  const instance = protocol();
  return {
    protocol,
    options: () => options,
    flags: {},
    numbers: {},
    names: {},
    commands: [],
    ...words,
    parseDisk() {
      throw new Error('this protocol has no log: fill its disks with requests');
    },
    summary: (state) => instance.summary?.(state) ?? '',
    details: () => [],
    remember: () => null,
    changes: () => [],
    recovered: () => 'is back',
    logLine: () => '(no log)',
    logEntries: () => [],
    values: () => [],
  };
}

export const registerDialect = plainDialect({
  protocol: (rules) => erase(quorumRegister(rules)),
  options: { ...registerOptions, antiEntropyMs: 100 },
  timeout: 'anti-entropy',
});

/** Small protocols with only a few options. */
export const broadcastDialect = plainDialect({
  protocol: (rules) => erase(broadcast(rules)),
  options: { order: 'causal', spread: 'direct' },
  flags: { fifo: { order: 'fifo' }, total: { order: 'total' }, flood: { spread: 'flood' } },
  commands: ['post'],
  timeout: 'none',
});

export const cutDialect = plainDialect({
  protocol: (rules) => erase(consistentCut(rules)),
  options: { opening: 100, payMs: 50, snapshotMs: 200, resendMs: 50 },
  commands: ['pay', 'snapshot'],
  timeout: 'snapshot',
});

export const generalsDialect = plainDialect({
  protocol: (rules) => erase(twoGenerals(rules)),
  options: { enough: null, resendMs: 50, dawnMs: 1000 },
  timeout: 'dawn',
});

export const overloadDialect = plainDialect({
  protocol: (rules) => erase(overload(rules)),
  options: { serviceMs: 10, patienceMs: 50, recoverMs: 1000 },
  timeout: 'served',
});

export const idDialect = plainDialect({
  protocol: (rules) => erase(uniqueIds(rules)),
  options: {},
  commands: ['id'],
  timeout: 'none',
});
