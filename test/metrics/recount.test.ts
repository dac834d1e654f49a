/** The figures of a run equal a plain recount of its trace. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { figuresOf } from '../../sim/frontends/advice/simulation/figures.ts';
import { measure } from '../../sim/frontends/advice/simulation/measure.ts';
import { Story } from '../../sim/report/story/story.ts';
import type { TraceEvent } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { measured, prepared, samples, sum, traceOf } from './measured.ts';

const NODES = 4;
const CLIENTS = 2;
const FAULT_US = 1_200_000;
const END_US = 4_000_000;
/** Ten round trips of 10 ms each way, with syncs. */
const OUTAGE_US = 210_000;

function operationsIn(events: readonly TraceEvent[], rate: number | null) {
  const ends = events.flatMap(({ at, outcomes = [] }) => outcomes.map((end) => ({ at, end })));
  return events.flatMap(({ at: begun, actor, invoked }) => {
    if (invoked === undefined) return [];
    const client = actor - NODES;
    const own = ends.find(({ end }) => end.client === client && end.sequence === invoked.sequence);
    const nth = (invoked.sequence - 1) * CLIENTS + client;
    const arrived = rate === null ? begun : Math.floor((nth * 1e6) / rate);
    return { client, arrived, begun, ended: own?.at ?? Infinity, type: own?.end.completion.type };
  });
}

function recountService(events: readonly TraceEvent[], rate: number | null) {
  const all = operationsIn(events, rate);
  const ok = all.filter(({ type }) => type === 'ok');
  const ends = ok.map(({ ended }) => ended).sort((a, b) => a - b);
  const first = ends[0] as number;
  const startup = all.filter(({ arrived }) => arrived < first);
  for (const one of all) {
    if (startup.some(({ client, ended }) => client === one.client && one.arrived < ended))
      startup.push(one);
  }
  const from = Math.max(first, Math.min(FAULT_US, Math.max(...startup.map(({ ended }) => ended))));
  const times = ok
    .filter(({ arrived }) => arrived >= from)
    .map(({ arrived, ended }) => (ended - arrived) / 1000)
    .sort((a, b) => a - b);
  const steady = ends.filter((at) => at > from);
  const before = ends.findLast((at) => at <= from) as number;
  const messages = events
    .filter(({ at }) => at > before && at <= (ends.at(-1) as number))
    .flatMap(({ sends = [] }) => sends.filter((send) => send.from < NODES && send.to < NODES));
  const waits = ends.map((at, i) => {
    const asked = Math.min(...all.filter(({ ended }) => ended > at).map(({ begun }) => begun));
    return (ends[i + 1] ?? END_US) - Math.max(at, asked);
  });
  const open = all.filter(({ type }) => type === undefined).length;
  const figures = {
    confirmed: ok.length,
    open,
    failed: all.length - ok.length - open,
    p50Ms: times[Math.ceil(times.length / 2) - 1] ?? null,
    p99Ms: times[Math.ceil(times.length * 0.99) - 1] ?? null,
    opsPerSecond: (steady.length * 1e6) / (END_US - from),
    messagesPerOp: steady.length === 0 ? null : messages.length / steady.length,
    availability: 1 - sum(waits.filter((us) => us > OUTAGE_US)) / (END_US - first),
  };
  return { figures, totalUs: sum(ok.map(({ arrived, ended }) => ended - arrived)) };
}

function recountElections(events: readonly TraceEvent[]) {
  const logs = events.flatMap(({ logs = [] }) => logs.map(({ event }) => event));
  const termsOf = (name: string): number[] =>
    logs.filter(({ event }) => event === name).map(({ term }) => term as number);
  const stood = termsOf('election_started');
  const won = termsOf('leader_elected');
  const last = Math.max(...stood, ...won);
  const lost = [...new Set(stood)].filter((term) => term < last && !won.includes(term));
  const split = lost.filter((term) => stood.indexOf(term) !== stood.lastIndexOf(term));
  const successor = events.find(
    ({ at, logs = [] }) =>
      at > FAULT_US && logs.some(({ event }) => event.event === 'leader_elected'),
  );
  // Without a successor, the old leader has its quorum again when the partition ends.
  const end = successor ?? events.find(({ fault }) => fault?.kind === 'end');
  return {
    results: [won.length, lost.length - split.length, split.length],
    newLeaderMs: end === undefined ? [] : [(end.at - FAULT_US) / 1000],
  };
}

const runs = fc.record({
  protocol: fc.constantFrom('raft', 'multi-paxos', 'pbft'),
  rate: fc.constantFrom(null, 10, 30, 70),
  fault: fc.constantFrom(
    { crash: '{leader}' },
    { isolate: ['{leader}'] },
    {
      partition: [
        ['n1', 'n2'],
        ['n3', 'n4'],
      ],
      for: '1500ms',
    },
  ),
  attempts: fc.constantFrom(1, 10),
  seed: fc.nat().map(String),
});

slow('a run, its story, the advisor and the metrics agree with the trace (seed 1)', () => {
  const property = fc.property(runs, ({ protocol, rate, fault, attempts, seed }) => {
    const arrivals = rate === null ? undefined : { kind: 'fixed-rate', per_second: rate };
    const scenario = {
      protocol,
      cluster_config: { nodes: NODES },
      workload: { clients: CLIENTS, arrivals },
      retry: { max_attempts: attempts },
      faults: [{ at: `${FAULT_US / 1000}ms`, ...fault }],
      duration: `${END_US / 1000}ms`,
    };
    const events = [...traceOf(scenario, seed).events];
    const { figures, totalUs } = recountService(events, rate);
    const { results, newLeaderMs } = recountElections(events);
    const story = new Story();
    const { text, run: _, ...own } = measured(scenario, seed, story);
    expect(own).toMatchObject({
      ...figures,
      newLeaderMs,
      elections: sum(results),
      splitVotes: results[2],
    });

    expect(samples(text, 'leader_elections_total')).toEqual(results);
    expect(sum(samples(text, 'consensus_latency_seconds_sum'))).toBeCloseTo(totalUs / 1e6, 6);
    const faults = events
      .flatMap((event) => event.fault?.kind ?? [])
      .filter((kind) => kind !== 'crash');
    const healed = faults.filter((kind) => kind === 'end').length;
    expect(samples(text, 'partition_events_total')).toEqual([faults.length - healed, healed]);

    const told = story.finish().ending.details.join('\n');
    const rows = [...told.matchAll(/^ *\d+–\d+ ms +(\d+) /gm)].map(([, count]) => Number(count));
    expect(sum(rows)).toBe(figures.confirmed);

    const advised = figuresOf([measure(prepared(scenario, seed))]);
    expect(advised.p99Ms?.value.toPrecision(3)).toBe(figures.p99Ms?.toPrecision(3));
    expect(advised.availability?.value).toBe(figures.availability);
  });
  fc.assert(property, { seed: 1, numRuns: 12, endOnFailure: true });
});
