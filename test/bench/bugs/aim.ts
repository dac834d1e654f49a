/** The share of faults that strike while a request has done a write and has not answered. */
import { simulate } from '../../../sim/frontends/simulate/index.ts';
import type { Row } from '../table.ts';

const RUNS = Number(process.env['BUGS_AIM_RUNS'] ?? 240);

/** Each request makes a read and two writes. A hit is a kill that leaves one unanswered. */
async function percentOfHits(strategy: 'aimed' | 'paced'): Promise<number> {
  let hits = 0;
  const { covered } = await simulate({
    programs: {
      db: { run: './outages/two-writes.ts', args: ['db'] },
      api: { run: './outages/two-writes.ts', args: ['api'] },
    },
    async client({ note }) {
      const id = Math.random();
      const answer = await fetch(`http://api/${id}`).catch(() => null);
      note('hit', answer === null && (await fetch(`http://db/${id}`)).ok);
    },
    clients: 1,
    finally: ({ noted }) => void (hits += noted('hit').filter(Boolean).length),
    faults: { kill: ['api'] },
    quiet: '1s',
    seed: 0,
    runs: RUNS,
    time: '20m',
    duration: '10s',
    strategy,
  });
  return (100 * hits) / (covered.faults['kill'] ?? NaN);
}

export async function aimGoal(): Promise<Row> {
  const before = await percentOfHits('aimed');
  return {
    what: 'kills between the first write of a request and its answer, in percent',
    measured: await percentOfHits('paced'),
    goal: { atLeast: Math.ceil(before) },
    baseline: `one shape: ${before.toFixed(1)}`,
    limit: 'two of the four paces aim elsewhere',
  };
}
