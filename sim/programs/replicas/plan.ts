/** The requests of a run: edits in bursts and with pauses, and replicas that leave and return. */
import { z } from 'zod';
import { mix, mixString, valueOf } from '../../engine/index.ts';
import { pick, type Draw } from '../../faults/index.ts';
import type { AdapterRequest } from '../../scenario/index.ts';
import type { ReplicaRequest } from '../node/index.ts';
import type { Test } from './test.ts';

/** Edits of a burst are sent in one batch, or overtake the acknowledgement of the one before. */
const BURST_MS = 20;
/** Longer than the usual delay after which a server stores or unloads a document. */
const PAUSE_MS = 2500;
/** After this time the gaps grow, or the document of a long run would make each read slow. */
const BUSY_US = 10_000_000;
/**
 * A replica that opens anew gets the whole state, which repairs what a reconnect has missed. So in
 * half of the runs all stay. A server unloads a document only when no replica has it open, so in
 * some runs only the first replica visits it, and the others are away until the end.
 */
const PRESENCES = ['all stay', 'all stay', 'all visit', 'one visits'] as const;
const MOST_EDITS_IN_A_VISIT = 8;
/** An unsaved edit may be lost without any violation, so most replicas wait before they leave. */
const LEAVES_UNSAVED_ONE_IN = 4;
/** Replicas that stay call `saved` too, so that a crash tests its promise. */
const SAVES_AFTER_ONE_EDIT_IN = 8;
/** A removal hides the loss of its element, so some runs have none. */
const ONLY_ADDS_ONE_IN = 3;
const REMOVES_ONE_EDIT_IN = 4;
/** A removal races with the edits just before it. */
const RECENT_ELEMENTS = 6;

interface Step {
  readonly at: number;
  readonly client: number;
  readonly type: 'edit' | 'saved' | 'close' | 'open';
}

function drawsOf(seed: string, purpose: string): Draw {
  const stream = mixString(mixString(0x72_6570, seed), purpose);
  let count = 0;
  return (bound) => valueOf(mix(stream, count++), bound);
}

/** In order of time. A longer run begins with the requests of a shorter one. */
export function requestsOf(test: Test, seed: string, durationUs: number): AdapterRequest[] {
  const inOrder = <Item extends { at: number }>(all: readonly Item[]): Item[] =>
    all.filter(({ at }) => at < durationUs).toSorted((a, b) => a.at - b.at);
  if (test.config.requests !== undefined) return inOrder(test.config.requests);
  const draw = drawsOf(seed, 'edits');
  const presence = pick(draw, PRESENCES);
  const removes = draw(ONLY_ADDS_ONE_IN) > 0 && test.config.remove !== false;
  const steps = test.replicas.flatMap((host, i): Step[] => {
    const client = i + 1;
    if (presence === 'one visits' && i > 0) return [{ at: 0, client, type: 'close' }];
    const nextGapUs = gapsOf(test, drawsOf(seed, `gaps ${host}`));
    return stepsOf(client, presence !== 'all stay', nextGapUs, drawsOf(seed, host), durationUs);
  });
  const added: string[] = [];
  const editOf = (): ReplicaRequest => {
    if (removes && added.length > 0 && draw(REMOVES_ONE_EDIT_IN) === 0) {
      return { type: 'remove', element: pick(draw, added.slice(-RECENT_ELEMENTS)) };
    }
    const element = `edit${added.length + 1}`;
    added.push(element);
    return { type: 'add', element };
  };
  return inOrder(steps).map(({ at, client, type }) => ({
    at,
    client,
    body: type === 'edit' ? { ...editOf() } : { type },
  }));
}

function stepsOf(
  client: number,
  leaves: boolean,
  nextGapUs: (atUs: number) => number,
  draw: Draw,
  durationUs: number,
): Step[] {
  const steps: Step[] = [];
  let at = nextGapUs(0);
  while (at < durationUs) {
    for (let left = 1 + draw(MOST_EDITS_IN_A_VISIT); left > 0; left--) {
      steps.push({ at, client, type: 'edit' });
      if (draw(SAVES_AFTER_ONE_EDIT_IN) === 0) steps.push({ at, client, type: 'saved' });
      at += nextGapUs(at);
    }
    if (!leaves) continue;
    if (draw(LEAVES_UNSAVED_ONE_IN) > 0) steps.push({ at, client, type: 'saved' });
    steps.push({ at, client, type: 'close' });
    at += nextGapUs(at);
    steps.push({ at, client, type: 'open' });
  }
  return steps;
}

/** Two gaps in five belong to a burst, two follow the rate, and one is a pause. */
function gapsOf({ config, replicas }: Test, draw: Draw): (atUs: number) => number {
  const typingMs = Math.ceil((2 * 1000 * replicas.length) / config.rate);
  return (atUs) => {
    const gapMs = draw(pick(draw, [1, BURST_MS, typingMs, typingMs, PAUSE_MS]));
    return 1000 * gapMs * Math.ceil(Math.max(1, atUs / BUSY_US));
  };
}

const request = z.union([
  z.strictObject({ type: z.enum(['add', 'remove']), element: z.string().regex(/^edit[1-9]\d*$/) }),
  z.strictObject({ type: z.enum(['saved', 'close', 'open']) }),
]);

/** The mistakes in the fixed requests of a scenario. */
export function requestProblems({ config }: Test): string[] {
  const added = new Set<unknown>();
  return (config.requests ?? []).flatMap(({ body }, i) => {
    const isKnown = request.safeParse(body).success;
    if (!isKnown || (body.type === 'remove' && config.remove === false)) {
      const example = '{ type: add, element: edit1 }';
      return [
        `request ${i + 1} is not one of this workload, as ${example} is: ${JSON.stringify(body)}`,
      ];
    }
    if (body.type !== 'add') return [];
    const isRepeated = added.has(body['element']);
    added.add(body['element']);
    return isRepeated ? [`request ${i + 1} adds an element again: give each its own number`] : [];
  });
}
