/** Public bugs of real servers, each with a build that has it and one that does not. */
import type { Build } from './builds.ts';

export const builds = {
  'etcd 3.4.16': { conda: 'etcd=3.4.16', file: 'bin/etcd' },
  'etcd of Debian 12': { debian: 'bookworm', package: 'etcd-server', file: 'usr/bin/etcd' },
  'etcd of Debian sid': { debian: 'sid', package: 'etcd-server', file: 'usr/bin/etcd' },
  'NATS of Debian 12': { debian: 'bookworm', package: 'nats-server', file: 'usr/sbin/nats-server' },
} satisfies Record<string, Build>;

export interface Bug {
  readonly name: string;
  /** Below scenarios/servers, without its ending. */
  readonly scenario: string;
  readonly rule: string;
  /** Tells it from other bugs that break this rule, by the violation's message and facts. */
  readonly shows?: RegExp;
  readonly build: keyof typeof builds;
  readonly fixed?: keyof typeof builds | undefined;
}

const etcd = {
  scenario: 'etcd/cluster',
  build: 'etcd of Debian 12',
  fixed: 'etcd of Debian sid',
} as const;
const single = { ...etcd, scenario: 'etcd/single' };

export const bugs: readonly Bug[] = [
  { ...single, name: 'etcd 14370', rule: 'always/revisions-grow', build: 'etcd 3.4.16' },
  { ...etcd, name: 'etcd 15220', rule: 'always/watch-bookmarkable' },
  { ...etcd, name: 'etcd 15247', rule: 'always/lease-lasts' },
  { ...etcd, name: 'etcd 18667', rule: 'always/refused-write', fixed: undefined },
  {
    ...single,
    name: 'etcd 18810',
    rule: 'servers/no-crash',
    shows: /nil pointer.*backend/s,
    build: 'etcd 3.4.16',
  },
  // Debian's newest build, 2.15.1, has it too.
  {
    name: 'the lost stream',
    scenario: 'nats/single',
    rule: 'always/atomic-stream-setup',
    shows: /on a retry/,
    build: 'NATS of Debian 12',
  },
];
