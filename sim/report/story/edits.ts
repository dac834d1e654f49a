/** What the replicas of a sync engine did, and when each had the edit that a violation names. */
import type { World } from '../../engine/index.ts';
import {
  entryText,
  isChange,
  replicasDriverOf,
  type Entry,
} from '../../programs/replicas/index.ts';
import type { Rate } from './provenance.ts';
import type { Line, Timeline } from './timeline.ts';
import { wordsIn } from './words.ts';

const SCORE = {
  ofElement: 300,
  /** A replica opens, saves, closes or reconnects. */
  session: 220,
  carrier: 200,
  /** A file is written, or storage is slow. */
  storage: 190,
  otherEdit: 100,
} as const;
/** What a line loses for each line of its kind that is nearer to the edit. */
const PER_LINE = 8;

interface Named {
  readonly host: string;
  readonly element: string | null;
}

export class EditLines {
  private readonly entries = new Map<Line, Entry>();
  private named: Named | null = null;

  /** Whether the violation is one of replicas. */
  get isAboutEdit(): boolean {
    return this.named !== null;
  }

  write(world: World, timeline: Timeline): void {
    const { violation, nodeIds } = world;
    if (violation?.invariant === 'workload/replicas') this.named = violation.witness as never;
    const journal = replicasDriverOf(world)?.journal ?? [];
    for (const [i, entry] of journal.entries()) {
      if (isImplied(entry, journal[i - 1], journal[i + 1])) continue;
      const text = entryText(entry);
      if (text === null || (isChange(entry) && entry.element !== this.named?.element)) continue;
      const line = timeline.addOperation(entry.event, nodeIds.indexOf(entry.host), text);
      // The order of these lines matters, so none stands for later ones.
      line.isFollowed = true;
      this.entries.set(line, entry);
    }
  }

  /** `lines`: those that may be shown. */
  rate(lines: readonly Line[], rate: Rate): void {
    if (this.named === null) return;
    const { host, element } = this.named;
    const own = lines.filter((line) => this.entries.has(line));
    const entryOf = (line: Line): Entry => this.entries.get(line) as Entry;
    const ofElement = own.filter((line) => entryOf(line).element === element);
    // Without an edit, the cause is near the replica's last call.
    const origin = (ofElement[0] ?? own.findLast((line) => entryOf(line).host === host))?.at ?? 0;
    const rateNearest = (some: readonly Line[], score: number): void => {
      const distanceOf = ({ at }: Line): number => Math.abs(at - origin);
      const nearest = some.toSorted((a, b) => distanceOf(a) - distanceOf(b));
      nearest.forEach((line, i) => rate(line, score - PER_LINE * i));
    };
    const isEdit = (line: Line): boolean => ['add', 'remove'].includes(entryOf(line).call ?? '');
    for (const line of ofElement) rate(line, SCORE.ofElement);
    rateNearest(
      own.filter((line) => !isEdit(line)),
      SCORE.session,
    );
    rateNearest(own.filter(isEdit), SCORE.otherEdit);
    rateNearest(
      lines.filter(({ kind }) => kind === 'disk'),
      SCORE.storage,
    );
    rateNearest(
      lines.filter(({ said }) => element !== null && wordsIn(said ?? '').includes(element)),
      SCORE.carrier,
    );
  }
}

/** A call that returns at once needs only one line. */
function isImplied({ step, call, event }: Entry, before?: Entry, after?: Entry): boolean {
  if (call === 'open') return step === 'returns' && before?.event === event;
  return call === 'saved' && step === 'begins' && after?.event === event && after.call === call;
}
