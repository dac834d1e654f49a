/** The page's address is a link to what it shows: a step, a beat, or a live session. */
import { batch, computed, effect, signal } from '@preact/signals';
import { formatLink, LIVE_PREFIX } from '../live/link.ts';
import { seedOf, type Link } from '../live/request.ts';
import { linkedBeat, runOf, stepOf, type PlayedLesson, type RunName } from '../model/lesson.ts';
import { formatHash, parseHash, type Place } from '../model/permalink.ts';
import { go, lesson, node, panes, source, tab, tabs } from './app-state.ts';
import { leaveChallenge, openChallenge } from './challenge-state.ts';
import { beat, guess, isAnswered, lessonRun, toBeat } from './lesson-state.ts';
import { filterText, unrelatedEvents } from './pane.ts';
import {
  challenge,
  isFrozen,
  isLive,
  liveClock,
  moment,
  restore,
  setup,
} from './stage/live-state.ts';
import { jumpTo } from './stage/playhead.ts';
import { ask } from './worker-client.ts';

/** What became of opening or copying a link. */
export const linkNotice = signal('');

declare const SCHISM_VERSION: string;

const CHALLENGE = '#challenge';
/** Updates of the address are slow, and browsers limit their rate. */
const DEBOUNCE_MS = 200;
let timer = 0;

/** Shows what the address names. A refused link changes nothing. */
export async function restoreFromUrl(address: string): Promise<void> {
  clearTimeout(timer);
  linkNotice.value = '';
  const problem = await open(new URL(address).hash);
  if (problem !== null) linkNotice.value = `This link was not opened. ${problem}`;
}

async function open(hash: string): Promise<string | null> {
  if (hash === '') return null;
  // The explanation of a challenge hides the lesson.
  const playing = (lesson.value = source.value.lesson ?? null);
  if (hash.startsWith(CHALLENGE)) {
    return playing?.challenge ? openChallenge(playing.challenge) : 'This page has no challenge.';
  }
  if (hash.startsWith(LIVE_PREFIX) || source.value.live !== undefined) return openSession(hash);
  const place = parseHash(hash);
  const problem = playing && openBeat(playing, place);
  if (problem === null) openPlace(place);
  return problem;
}

async function openSession(address: string): Promise<string | null> {
  // Repeating a long session takes seconds.
  linkNotice.value = 'Opening the link …';
  const answer = await ask({ type: 'parse', address });
  if (answer.type !== 'link') return answer.type === 'failed' ? answer.problem : null;
  const { link } = answer;
  const problem = await openLink(link);
  linkNotice.value = differencesFrom(link).join(' ');
  return problem;
}

async function openLink(link: Link): Promise<string | null> {
  if (link.setup !== undefined) {
    const isLivePage = source.value.live !== undefined;
    return isLivePage ? restore(link.setup, link) : 'It belongs to the live page.';
  }
  const task = lesson.value?.challenge;
  return task ? openChallenge(task, link) : 'It belongs to the page of a challenge.';
}

/** Why the session that has just opened may not be the one that was shared. */
function differencesFrom({ release }: Link): string[] {
  const maker = release === undefined ? 'An earlier release' : `Schism ${release}`;
  const ofRelease = `${maker} made this link. This is ${SCHISM_VERSION}, so the run may differ.`;
  const problem = moment.value?.problem;
  return [
    ...(release === SCHISM_VERSION ? [] : [ofRelease]),
    ...(problem === undefined ? [] : [`${problem} The session stands just before it.`]),
  ];
}

function hasStep(name: RunName, step: number): boolean {
  const store = lessonRun(name)?.store;
  return store !== undefined && step >= store.first - 1 && step < store.count;
}

function openBeat(playing: PlayedLesson, place: Place): string | null {
  if (place.beat === undefined && place.step === undefined) return 'It names no step.';
  const at = linkedBeat(playing, place, hasStep);
  if (at === null) return 'This lesson has no such step.';
  const step = place.step ?? stepOf(playing, at);
  const run = lessonRun(runOf(playing, at));
  if (run === undefined) return null;
  batch(() => {
    leaveChallenge();
    toBeat(playing, at);
    run.horizon.value = Math.max(run.horizon.value, step);
    go(step);
    jumpTo(step);
  });
  return null;
}

function openPlace(place: Place): void {
  batch(() => {
    if (place.filter !== undefined) filterText.value = place.filter;
    if (place.slice !== undefined) unrelatedEvents.value = place.slice;
    if (place.node !== undefined) node.value = place.node;
    const named = tabs.find((one) => one === place.tab);
    if (named !== undefined) tab.value = named;
    if (place.step !== undefined) go(place.step);
  });
}

const actionCount = computed(() => moment.value?.past.length);

/** While the clock runs, only an action or a new setup changes it. */
function sessionFragment(): string | null {
  const past = actionCount.value === 0 ? [] : (moment.peek()?.past ?? []);
  const nowUs = Math.floor(isFrozen.value ? liveClock.value : liveClock.peek());
  const recording = { past, nowUs, release: SCHISM_VERSION };
  if (challenge.value !== null) return formatLink(recording);
  return formatLink({ setup: { ...setup.value, seed: seedOf(setup.value) }, ...recording });
}

function placeFragment(): string | null {
  const step = panes.value[0]?.step.value;
  if (step === undefined) return null;
  return formatHash({
    ...(lesson.value !== null && { beat: beat.value + 1 }),
    step,
    node: node.value,
    slice: unrelatedEvents.value,
    filter: filterText.value,
    tab: tab.value ?? '',
  });
}

const pageAddress = (): string => location.href.replace(/#.*/, '');

/** Null if a session is too long for a link. */
export function currentLink(): string | null {
  const fragment = isLive.value ? sessionFragment() : placeFragment();
  return fragment === null ? null : pageAddress() + fragment;
}

/** What a reload keeps of a lesson, and a link leaves out. */
interface Progress {
  readonly beat: number;
  readonly guess: number | null;
  readonly isAnswered: boolean;
}

/** Shows what the page's address names, and after a reload what the learner had reached. */
export async function restorePage(): Promise<void> {
  const progress = history.state as Progress | null;
  const playing = lesson.value;
  // The address of a challenge names no beat to go back to.
  if (playing !== null && progress !== null) toBeat(playing, progress.beat);
  await restoreFromUrl(location.href);
  if (progress?.beat !== beat.value) return;
  guess.value = progress.guess;
  isAnswered.value = progress.isAnswered;
}

export function keepUrlUpdated(): void {
  // An untouched live page keeps its address, so that it runs again after a reload.
  let isUntouched = isLive.value;
  effect(() => {
    const link = currentLink() ?? pageAddress();
    const progress: Progress = {
      beat: beat.value,
      guess: guess.value,
      isAnswered: isAnswered.value,
    };
    clearTimeout(timer);
    if (!isUntouched)
      timer = setTimeout(() => history.replaceState(progress, '', link), DEBOUNCE_MS);
    isUntouched = false;
  });
}
