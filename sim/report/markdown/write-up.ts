/** The texts of a failure's Markdown report and log file, for a reader who does not know Schism. */
import type { Invariant } from '../../engine/index.ts';
import { plainStyle } from '../../support/io/index.ts';
import { milliseconds, type Trace } from '../../trace/index.ts';
import { rareNeeds, rareText, type RareNeed } from '../rare.ts';
import { formatStory } from '../story-text.ts';
import { whyText } from '../why.ts';
import { groupBy, type FullStory, type TranscriptLine } from '../story/index.ts';
import { commandsText, versionsText } from './setup.ts';
import { abridged, codeBlock, codeSpan, folded, paragraphs, section, shareable } from './text.ts';

/** Both texts are masked, and name no saved file, so a campaign can keep them in its journal. */
export interface WriteUp {
  readonly markdown: string;
  /** Empty for a protocol. */
  readonly log: string;
}

interface Remarks {
  /** Those that the run has checked. */
  readonly invariants: readonly Pick<Invariant, 'id' | 'title'>[];
  /** How the run was found and shrunk, as the terminal shows it. */
  readonly shrinking?: string;
  /** The entries for `known`, as the terminal shows them. */
  readonly accepting?: string;
  readonly rare?: readonly RareNeed[];
}

/** In characters. Together they stay below the 65,536 of an issue on GitHub. */
const ROOM = {
  violation: 5000,
  story: 12_000,
  remarks: 2000,
  accepting: 1000,
  versions: 1500,
  commands: 6000,
  faults: 2500,
  requests: 16_000,
  logs: 8000,
  scenario: 6000,
} as const;
const LAST_LOG_LINES = 10;
/** Finding the causes in a longer trace takes noticeable time. */
const MOST_EXPLAINED = 10_000;

const INTRODUCTION =
  'Schism, a deterministic simulator, ran the code below with a simulated network, clock and ' +
  'disk. All times are virtual. A crash is a power cut, which may lose unsynced writes; ' +
  'a kill ends only the process.';
const NOT_SHRUNK = 'Schism has not checked which parts of this run the failure needs.';

export function writeUp(trace: Trace, story: FullStory | null, remarks: Remarks): WriteUp {
  const { invariants, shrinking = NOT_SHRUNK, rare = rareNeeds(trace) } = remarks;
  const { launches = [], transcript = [] } = story?.appendix ?? {};
  const violation = trace.footer?.violation;
  const rule = invariants.find(({ id }) => id === violation?.invariant)?.title;
  const ofKind = (wanted: TranscriptLine['kind']) =>
    transcript.filter(({ kind }) => kind === wanted);
  const faults = ofKind('fault');
  const logs = ofKind('log').filter(({ at }) => at <= (violation?.at ?? Infinity));
  const events = transcript.length === 0 ? eventsText(trace) : '';
  const markdown = paragraphs([
    violation ? `# Violation of ${codeSpan(violation.invariant)}` : '# A failed test',
    rule === undefined ? '' : `The rule: ${codeSpan(rule)}`,
    codeBlock(violationText(trace), ROOM.violation),
    INTRODUCTION,
    section('Versions', codeBlock(versionsText(trace, launches), ROOM.versions)),
    section('Command lines', codeBlock(commandsText(launches), ROOM.commands, 'sh')),
    section(
      'What happened',
      codeBlock(story === null ? '' : formatStory(story, plainStyle()), ROOM.story),
      folded('The events behind the violation', codeBlock(events, ROOM.requests)),
    ),
    section('Faults', codeBlock(rowsOf(faults), ROOM.faults)),
    section(
      'What the failure needs',
      codeBlock(rareText(rare, plainStyle()) + shrinking, ROOM.remarks),
    ),
    section('As a known failure', codeBlock(remarks.accepting ?? '', ROOM.accepting)),
    section(
      'Details',
      folded('Requests and replies', codeBlock(rowsOf(ofKind('request')), ROOM.requests)),
      folded('Each log, just before the failure', codeBlock(lastLogLines(logs), ROOM.logs)),
      folded('The scenario', codeBlock(trace.header.scenario.text, ROOM.scenario, 'yaml')),
    ),
  ]);
  return { markdown, log: shareable(rowsOf(transcript)) };
}

function violationText({ footer }: Trace): string {
  if (!footer?.violation) return '';
  const { message, facts } = footer.violation;
  return [message, ...facts.map(({ text }) => text.replaceAll(/^/gm, '  '))].join('\n');
}

function eventsText(trace: Trace): string {
  return trace.events.length > MOST_EXPLAINED ? '' : whyText(trace);
}

/** Every row has its time and, in a log, its node, so that `grep` finds the whole log of one. */
export function rowsOf(lines: readonly TranscriptLine[]): string {
  const rows = lines.flatMap(({ at, kind, node, text }) => {
    const margin = `${milliseconds(at).padStart(13)}  ${kind === 'log' ? `${node} | ` : ''}`;
    return text.split('\n').map((part) => `${margin}${part}\n`);
  });
  return rows.join('');
}

function lastLogLines(lines: readonly TranscriptLine[]): string {
  const logs = [...groupBy(lines, ({ node }) => [node]).values()];
  const ends = logs.flatMap((log) => {
    const rows = shareable(rowsOf(log.slice(-LAST_LOG_LINES))).split('\n');
    return abridged(rows, ROOM.logs / logs.length);
  });
  return ends.join('\n');
}
