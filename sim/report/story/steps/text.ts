/** The words of one line: its input, what is unusual about that, and what it changed. */
import { EventKind, type Frames } from '../../../engine/index.ts';
import { ms, verb } from '../../../faults/index.ts';
import { LARGE, untilText } from '../format.ts';
import { groupBy } from '../group-by.ts';
import { attempt, effectsOf, type Group, type Step } from './step.ts';

/** `decision`: a note that stands before the changes. */
export function textOf(group: Group, decision = ''): string {
  const { steps, main, voters, repeats = [] } = group;
  const last = repeats.at(-1)?.main;
  const again = last ? ` (and ${repeats.length} similar${untilText(main.at, last.at)})` : '';
  if (voters !== undefined) return electionText(group, voters) + again;
  const notes = main.notes.length === 0 ? '' : ` (${main.notes.join('; ')})`;
  const effects = [decision, effectsText(group)].filter((text) => text !== '').join('; ');
  const unsynced = steps.some(({ isUnsynced }) => isUnsynced) ? ' (write not synced)' : '';
  return `${inputText(group)}${notes}${effects === '' ? '' : `: ${effects}`}${unsynced}${again}`;
}

/** ` [write at raft.ts:60, from line 131]`, or nothing. */
export function sourceText({ main }: Group): string {
  const source = attempt(() => main.ofClass?.source());
  if (!source || source.frames.length === 0) return '';
  return ` [${source.kind} at ${framesText(source.frames)}]`;
}

/** `raft.ts:60, from line 131` */
export function framesText(frames: Frames): string {
  const places = frames.flatMap(({ file, line }, i) => {
    const callee = frames[i - 1];
    if (file !== callee?.file) return [`${file}:${line}`];
    return line === callee.line ? [] : [`line ${line}`];
  });
  return places.join(', from ');
}

/** Where the timer that fires in this step was set, or ''. */
export function timerPlace({ kind, ofClass }: Step): string {
  return kind === EventKind.timer ? framesText(attempt(() => ofClass?.timerFrames()) ?? []) : '';
}

function electionText({ steps, main }: Group, voters: readonly string[]): string {
  const won = steps.filter(({ event }) => event >= main.event);
  const changes = won.flatMap(({ effects }) => effects.flatMap((effect) => effect.changes));
  const [elected, ...others] = changes;
  return [`${main.actors[0]} ${elected} (votes: ${voters.join(' ')})`, ...others].join(', ');
}

function inputText({ steps, main }: Group): string {
  const { kind, type, content, actors } = main;
  const [actor] = actors;
  switch (kind) {
    case EventKind.fault: {
      const stop = steps.find((step) => step.event < main.event && step.content !== '');
      return stop ? `${stop.content} and ${verb(actors.length, 'restarts', 'restart')}` : content;
    }
    case EventKind.timer:
    case EventKind.clientTimer: {
      const { isAlone = false, isTimer = true } = main.ofClass?.dueBefore ?? {};
      if (isAlone && !isTimer) return `${actor}'s ${type} ends`;
      // A library that wraps its timers has one name for all of them.
      const timerMs = main.ofClass?.timerMs;
      const delay = timerMs === undefined ? '' : ` of ${ms(1000 * timerMs)}`;
      const place = timerPlace(main);
      const timer = `${actor}'s ${type} timer${delay}${place === '' ? '' : ` (${place})`}`;
      return `${timer} fires${content === '' ? '' : ` for ${content}`}`;
    }
    case EventKind.disk:
      if (type !== '') return `${actor}'s ${type.replaceAll('-', ' ')} ends`;
      return `${actor}'s write reaches its disk`;
    case EventKind.invoke:
      return `${actor} begins ${content}`;
    default: {
      const same = steps.filter((step) => step.kind === kind);
      const names = (of: (step: Step) => unknown): string => [...new Set(same.map(of))].join(' ');
      const route = `${names(({ sender }) => sender)} → ${names((step) => step.actors[0])}`;
      return [route, type, content].filter((word) => word !== '').join(' ');
    }
  }
}

/** All that a line changes at one node or client. */
export function changesText(group: Group, name: string): string {
  const own = effectsOf(group).filter(({ who }) => who === name);
  return own.flatMap(({ changes }) => changes).join(', ');
}

function effectsText(group: Group): string {
  const names = [...new Set(effectsOf(group).map(({ who }) => who))];
  const alike = [...groupBy(names, (name) => [changesText(group, name)])];
  const isBroadcast = alike.length === 1 && group.main.kind === EventKind.message;
  const texts = alike.map(([text, same]) => {
    if (same.length === 1) return `${same[0]} ${text}`;
    return `each ${isBroadcast ? '' : `of ${same.join(' ')} `}${text}`;
  });
  const more = texts.length - LARGE;
  return [...texts.slice(0, LARGE), ...(more > 0 ? [`${more} more`] : [])].join('; ');
}
