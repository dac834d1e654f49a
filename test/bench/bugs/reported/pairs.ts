/**
 * Bugs from public reports, which a model has rebuilt as small programs. All have the same faults
 * on all machines and no duration, so the test tells the search nothing about the cause.
 */
import { postgres, redis } from 'schism/stand-ins';
import { pairsIn, type Pair } from '../pair.ts';

type Finally = NonNullable<Pair['finally']>;

const pair = pairsIn('reported');
const faults = {
  crash: true,
  kill: true,
  partition: true,
  pause: true,
  break: true,
  stall: true,
} as const;

const schema = `CREATE TABLE jobs (id serial, done boolean DEFAULT false);
  CREATE TABLE work (host text, at timestamptz DEFAULT now());
  CREATE TABLE ledger (amount int);
  CREATE TABLE peers (until timestamptz);
  CREATE TABLE migration AS SELECT false AS locked, 0 AS version`;
const [db, cache] = [{ run: postgres({ schema }) }, { run: redis() }];

const holds =
  (rule: string, sql: string): Finally =>
  async (tools) =>
    (await tools.db.query(`SELECT 1 WHERE (SELECT ${sql})`)).length > 0 || `not true: ${rule}`;

const RECENT_WORK = `work WHERE at > now() - interval '3s'`;
const writesRows = holds('the work goes on', `count(*) > 0 FROM ${RECENT_WORK}`);
const marksWork: Finally = async (tools) =>
  (await tools.redis.get('worked')) !== null || 'not true: the work goes on';

export const reported = [
  // https://github.com/transact-rs/sqlx/issues/447
  pair({
    name: 'missed-notify',
    cause: 'After a reconnect the worker listens again, and does not look for what it missed.',
    programs: { db, producer: {}, worker: {} },
    faults,
    finally: holds('all jobs are done', 'count(*) = 0 FROM jobs WHERE NOT done'),
  }),
  // https://github.com/LiveRamp/jack/pull/258
  pair({
    name: 'rollback-leak',
    cause: 'A connection whose ROLLBACK fails is never released.',
    programs: { db, worker: {} },
    faults,
    finally: writesRows,
  }),
  // https://github.com/fastrepl/anarlog/pull/6896
  pair({
    name: 'open-transaction',
    cause: 'A connection whose ROLLBACK times out returns to the pool in its transaction.',
    programs: { db, bank: {} },
    faults,
    finally: holds('the ledger is balanced', 'coalesce(sum(amount), 0) = 0 FROM ledger'),
  }),
  // https://github.com/TryGhost/Ghost/issues/9404
  pair({
    name: 'migration-lock',
    cause: 'A start that is interrupted leaves the lock of the migrations taken.',
    programs: { db, api: {} },
    faults,
    finally: writesRows,
  }),
  // https://github.com/JasperFx/wolverine/issues/2602
  pair({
    name: 'lost-advisory-lock',
    cause: 'The leader goes on leading after its session, and with it its lock, has ended.',
    programs: { db, scheduler: { count: 2 } },
    faults,
    finally: holds('at most one leads', `count(DISTINCT host) < 2 FROM ${RECENT_WORK}`),
  }),
  // https://github.com/n8n-io/n8n/issues/24050
  pair({
    name: 'job-before-commit',
    cause: 'A job is queued before its row is committed.',
    programs: { db, redis: cache, api: {}, worker: {} },
    faults,
    always: { 'each job has its row': ({ worker }) => worker[0]?.['missing'] === undefined },
  }),
  // https://github.com/redis/ioredis/issues/2193
  pair({
    name: 'unsettled-command',
    cause: 'A command whose connection is lost is neither sent again nor rejected.',
    programs: { redis: cache, worker: {} },
    faults,
    finally: marksWork,
  }),
  // https://github.com/huggingface/huggingface.js/pull/2494
  pair({
    name: 'cached-rejection',
    cause: 'A failed request for a token stays in the cache.',
    programs: { redis: cache, auth: {}, worker: {} },
    faults,
    finally: marksWork,
  }),
  // https://github.com/coreos/torus/issues/252
  pair({
    name: 'expired-registration',
    cause: 'A peer whose registration has expired does not register again.',
    programs: { db, peer: {} },
    faults,
    finally: holds('the peer is registered', 'count(*) > 0 FROM peers WHERE until > now()'),
  }),
  // https://github.com/github/gh-aw-mcpg/issues/10686
  pair({
    name: 'stuck-breaker',
    cause: 'A probe that fails leaves the circuit breaker waiting for it.',
    programs: { redis: cache, backend: {}, gateway: {} },
    faults,
    finally: marksWork,
  }),
];
