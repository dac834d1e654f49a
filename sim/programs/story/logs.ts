/** What programs print: whole for the log file, and briefly for the story. Both are bounded. */
import { stripVTControlCharacters } from 'node:util';
import { cut } from '../wire/index.ts';
import { frameIn } from './backtrace.ts';
import { Ends } from '../../report/story/index.ts';
import { count } from '../../report/story/index.ts';
import type { Instant, Line, Timeline } from './timeline.ts';

/** The characters at each end of a node's log. A line also pays for its time and its node. */
const LOG_ROOM = 2_000_000;
const LINE_COST = 40;
const LONGEST_PRINT = 20_000;
/** The lines at each end of a node's log from which a story chooses. */
const STORY_ROOM = 1000;
const LONGEST_IN_STORY = 4000;

/** The log of one node, across its restarts. */
export class NodeLog {
  private readonly timeline: Timeline;
  private readonly node: number;
  private readonly whole = new Ends<Line>(LOG_ROOM, ({ text }) => text.length + LINE_COST);
  private readonly brief = new Ends<Line>(STORY_ROOM, () => 1);
  /** The backtrace that the node is printing. It is empty until a frame is the user's. */
  private backtrace: Line | null = null;
  /** Go prints a function on one line, and its file on the next. */
  private lastLine = '';

  constructor(timeline: Timeline, node: number) {
    this.timeline = timeline;
    this.node = node;
  }

  keep(text: string, instant: Instant): void {
    this.whole.add(this.timeline.draft('log', [this.node], cut(text, LONGEST_PRINT), instant));
  }

  tell(text: string, instant: Instant, isStderr = false): void {
    const { timeline, node } = this;
    const [first = '', ...rest] = stripVTControlCharacters(cut(text, LONGEST_PRINT))
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '');
    if (first === '') return;
    if (rest.length === 0 && this.tellFrame(stripVTControlCharacters(text), instant)) return;
    this.backtrace = null;
    const more = rest.length === 0 ? '' : ` (and ${count(rest.length, 'more line')})`;
    const quote = cut(first, LONGEST_IN_STORY);
    const line = this.add(`${timeline.name(node)} logs: ${quote}${more}`, instant);
    line.quotes = [quote];
    line.isStderr = isStderr;
  }

  private add(text: string, instant: Instant): Line {
    const { timeline, node, brief } = this;
    const line = timeline.draft('log', [node], text, instant);
    if (brief.first.length < STORY_ROOM) timeline.lines.push(line);
    brief.add(line);
    return line;
  }

  /** A backtrace gets one line, with the places in the user's code. False for any other text. */
  private tellFrame(text: string, instant: Instant): boolean {
    const { timeline, node } = this;
    if (this.backtrace?.event !== timeline.event) this.backtrace = null;
    const frame = frameIn(text, this.lastLine, this.backtrace !== null);
    this.lastLine = text;
    if (frame === null) return false;
    const line = (this.backtrace ??= this.add('', instant));
    if (frame.place === null || line.text.length > LONGEST_IN_STORY) return true;
    line.text += line.text === '' ? `${timeline.name(node)} logs a backtrace: ` : ', ';
    line.text += frame.place;
    return true;
  }

  /** Adds the last lines of a long log to the timeline. Returns how many lines it leaves out. */
  finish(): number {
    this.timeline.lines.push(...this.brief.last);
    return this.brief.omitted;
  }

  /** The lines as they were printed. */
  printed(): Line[] {
    const { first, last, omitted } = this.whole;
    if (omitted === 0) return [...first, ...last];
    const text = `… ${count(omitted, 'line')} omitted; replay --prints shows all`;
    return [...first, { ...(last[0] as Line), text }, ...last];
  }
}
