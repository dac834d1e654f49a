/** The page's side of a live session: its clock, and its requests to the worker. */
import { batch, computed, effect, signal } from '@preact/signals';
import type { ForkDone } from '../../fork/request.ts';
import { isPaperProtocol } from '../../live/protocols.ts';
import type {
  Action,
  Breakable,
  LiveAnswer,
  LiveRequest,
  Moment,
  Recording,
  Setup,
} from '../../live/request.ts';
import { exceededLimit, type Challenge } from '../../model/challenge.ts';
import { isPlaying, pane, show, source } from '../app-state.ts';
import { reducedMotion } from '../theme.ts';
import { ask } from '../worker-client.ts';
import { chosenMessage, chosenNode } from './selection.ts';

/** By how much time is slowed down. */
export const slowdowns = [200, 100, 50, 25, 10, 5, 2, 1] as const;
export const pace = signal(2);
export const isFrozen = signal(reducedMotion.matches);

export const setup = signal<Setup>({ protocol: 'raft', nodes: 5, mutant: null, hasClient: true });
export const breakable = signal<readonly Breakable[]>([]);
export const moment = signal<Moment | null>(null);
/** In microseconds. It runs ahead of the moment, between its events. */
export const liveClock = signal(0);
/** The answer to the latest action or search. */
export const remark = signal('');
/** The number of requests that the worker has not answered. */
export const waiting = signal(0);
export const isSearching = signal(false);
/** The challenge that is open. */
export const challenge = signal<Challenge | null>(null);
export const isLive = computed(() => source.value.live !== undefined || challenge.value !== null);

export async function request(question: LiveRequest): Promise<LiveAnswer> {
  waiting.value++;
  const answer = await ask(question);
  batch(() => {
    waiting.value--;
    if (answer.type === 'failed') {
      // A refused action has changed nothing, so the cluster runs on.
      remark.value = question.type === 'act' ? `Not done. ${answer.problem}` : answer.problem;
      if (question.type !== 'act') isFrozen.value = true;
    }
    if (answer.type !== 'moment') return;
    moment.value = answer;
    if (answer.breakable !== undefined) breakable.value = answer.breakable;
    const hasEnded = answer.scene.violation !== null;
    if (question.type !== 'go' || hasEnded) liveClock.value = answer.nowUs;
    if (hasEnded) isFrozen.value = true;
  });
  return answer;
}

/** Starts a new cluster. */
export async function begin(change: Partial<Setup>): Promise<void> {
  batch(() => {
    setup.value = { ...setup.value, ...change };
    [chosenNode.value, chosenMessage.value, remark.value] = [0, null, ''];
    isSearching.value = false;
  });
  const hasEnded = (moment.value?.scene.violation ?? null) !== null;
  await request({ type: 'begin', setup: setup.value });
  if (hasEnded) isFrozen.value = reducedMotion.matches;
}

/** The session that the last change of the setup has replaced. */
export const replaced = signal<{ setup: Setup; recording: Recording } | null>(null);

export function changeSetup(change: Partial<Setup>): void {
  replaced.value = {
    setup: setup.value,
    recording: { past: moment.value?.past ?? [], nowUs: now() },
  };
  void begin(change);
}

export async function undoSetup(): Promise<void> {
  const former = replaced.value;
  replaced.value = null;
  if (former !== null) remark.value = (await restore(former.setup, former.recording)) ?? '';
}

/** Opens a session, frozen. If that fails, it returns the reason and keeps the former session. */
export async function restore(wanted: Setup, recording: Recording): Promise<string | null> {
  isFrozen.value = true;
  isSearching.value = false;
  const answer = await request({ type: 'begin', setup: wanted, recording });
  remark.value = '';
  if (answer.type === 'failed') return answer.problem;
  batch(() => {
    setup.value = wanted;
    chosenNode.value = 0;
    chosenMessage.value = null;
    isPlaying.value = false;
    show([]);
  });
  return null;
}

export function act(...actions: Action[]): void {
  const planned = [
    ...(moment.value?.past ?? []),
    ...actions.map((action) => ({ atUs: now(), action })),
  ];
  const refusal = challenge.value && exceededLimit(challenge.value, planned);
  if (refusal !== null) {
    remark.value = `Not done. ${refusal}`;
    return;
  }
  const [first] = actions;
  const target = first?.type === 'request' ? first.node : '';
  const nodes = moment.value?.scene.nodes ?? [];
  const needsLeader = isPaperProtocol(setup.value.protocol) || nodes.some(({ leads }) => leads);
  const isMisdirected = needsLeader && nodes.some(({ name, leads }) => name === target && !leads);
  remark.value = isMisdirected ? `${target} does not lead, so it cannot order a request.` : '';
  // The worker's clock stands at its latest event.
  if (first !== undefined && !('event' in first)) void request({ type: 'go', toUs: now() });
  void request({ type: 'act', actions });
}

const now = () => Math.floor(liveClock.peek());

let wantedUs: number | null = null;

/** A dragged timeline asks faster than the worker answers, so only its latest wish is kept. */
export async function seek(toUs: number): Promise<void> {
  const isSeeking = wantedUs !== null;
  wantedUs = Math.max(0, Math.floor(toUs));
  batch(() => {
    [isFrozen.value, liveClock.value, remark.value] = [true, wantedUs ?? 0, ''];
    chosenMessage.value = null;
  });
  if (isSeeking) return;
  for (let asked = -1; asked !== wantedUs;) {
    asked = wantedUs;
    await request({ type: 'go', toUs: asked });
  }
  wantedUs = null;
}

/** A frame that comes later than this, as in a hidden tab, does not make the cluster jump. */
const LONGEST_FRAME_MS = 100;

effect(() => {
  if (isFrozen.value || pane.value !== null) return undefined;
  let last = performance.now();
  let frame = requestAnimationFrame(function tick() {
    frame = requestAnimationFrame(tick);
    const passedMs = Math.min(LONGEST_FRAME_MS, performance.now() - last);
    last = performance.now();
    const shown = moment.peek();
    if (shown === null) return;
    liveClock.value += (1000 * passedMs) / (slowdowns[pace.peek()] ?? 1);
    if (waiting.peek() === 0 && now() >= shown.nextUs) void request({ type: 'go', toUs: now() });
  });
  return () => cancelAnimationFrame(frame);
});

/** The session up to the present moment, as a trace and a scenario. Null if that failed. */
export async function recorded(): Promise<ForkDone | null> {
  isFrozen.value = true;
  void request({ type: 'go', toUs: now() });
  const answer = await request({ type: 'save' });
  return answer.type === 'done' ? answer : null;
}
