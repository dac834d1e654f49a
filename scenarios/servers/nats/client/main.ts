/** Puts a random load on one or two streams at a time, and then audits all that it has created. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isRemoved, observe } from 'schism/observe';
import { byRule } from '../judge/findings.ts';
import { isConfirmed } from '../judge/history.ts';
import { links, now } from './api.ts';
import { audit } from './audit.ts';
import { addConsumer } from './consume.ts';
import { below, drawFor, oneIn, pick } from './draw.ts';
import { Link } from './link.ts';
import { create, isReplaceable } from './operate.ts';
import { drawOperations, type Operation } from './operations.ts';
import { Stream } from './stream.ts';

/** A stream, and the operations that are in progress on it. */
interface Lane {
  stream?: Stream;
  readonly running: Operation[];
}

const LOAD_MS = 1000 * Number(process.env['LOAD_SECONDS'] ?? 10);
const [FIRST_PAUSE_MS, LONGEST_PAUSE_MS] = [500, 8000];
const [PING_MS, DOUBT_MS] = [250, 30_000];
const CREATE: Operation = { run: create, weight: 1, excludes: 'all' };
const SUBSCRIBE: Operation = { run: addConsumer, weight: 1 };

const operations = drawOperations();
const lanes = Array.from({ length: pick([1, 1, 2]) }, (): Lane => ({ running: [] }));
const [steps, mostAtOnce] = [pick([30, 60]), pick([2, 3, 5])];
const streams = new Map<string, Stream>();

function successorOf(old?: Stream): Stream {
  const deletion = old?.isJudged && isReplaceable(old) && old.history.deletion;
  const stream = new Stream(oneIn(2) && deletion && isConfirmed(deletion) ? old.name : undefined);
  streams.set(stream.name, stream);
  return stream;
}

function nextFor({ history, config }: Stream): Operation {
  if (!isConfirmed(history.configs[0])) return CREATE;
  // Without a consumer, such a stream would keep nothing.
  return config.retention === 'interest' && history.consumers.length === 0
    ? SUBSCRIBE
    : pick(operations);
}

async function act(lane: Lane): Promise<void> {
  const { running } = lane;
  if (!lane.stream?.isJudged || lane.stream.history.deletion) {
    if (running.length > 0) return;
    lane.stream = successorOf(lane.stream);
  }
  const next = nextFor(lane.stream);
  const clashes = ({ excludes }: Operation) =>
    excludes === 'all' || next.excludes === 'all' || (excludes && next.excludes);
  if (running.some(clashes)) return;
  running.push(next);
  await next.run(lane.stream);
  running.splice(running.indexOf(next), 1);
}

observe({ breaches: {}, audit: null });

// The steps do not wait for replies, so one silent server does not stop the load on the others.
const acts: Promise<void>[] = [];
for (let step = 1; step <= steps; step++) {
  await sleep(Math.max(0, (step * LOAD_MS) / steps - now()));
  if (!links.some(({ isUp }) => isUp)) continue;
  drawFor(step);
  const count = 1 + below(mostAtOnce);
  for (let nth = 1; nth <= count; nth++) {
    if (isRemoved(`${step}/${nth}`)) continue;
    drawFor(step, nth);
    acts.push(act(pick(lanes)));
  }
}
await Promise.all(acts);

const judged = () => [...streams.values()].filter(({ isJudged }) => isJudged);
let audited = -1;

async function auditUntilClean(): Promise<void> {
  const began = now();
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MS)) {
    const due = judged().filter(({ doubts }) => doubts.size > 0 || audited !== Link.connections);
    audited = Link.connections;
    await Promise.all(due.map(audit));
    const found = judged().flatMap(({ doubts }) => [...doubts.values()]);
    const isClean = found.length === 0 && audited === Link.connections;
    // One doubt can cut an audit short, and an `eventually` rule that holds for a moment passes.
    if (isClean || now() - began > DOUBT_MS) observe({ audit: byRule(found) });
    if (isClean) return;
    await sleep(pause);
  }
}

// An audit counts only until a server may have restarted.
for (;;) {
  await auditUntilClean();
  while (audited === Link.connections) {
    for (const link of links) link.ping();
    await sleep(PING_MS);
  }
  observe({ audit: null });
}
