/** Story lines for what a crash has done to a disk. Files that the node needs come first. */
import { count } from '../../report/story/index.ts';
import type { Line, Timeline } from './timeline.ts';

/** How many losses are named: of any files, and of those that the node has looked for. */
const MOST_NAMED = 3;
const MOST_SOUGHT = 6;

/** The losses that one node finds at one restart. */
export class Losses {
  private readonly name: string;
  private readonly losses: readonly string[];
  /** They hold the place in the timeline until `write` knows their texts. */
  private readonly lines: readonly Line[];
  /** In the order in which the node first looked for their files. */
  private readonly sought = new Set<string>();

  constructor(timeline: Timeline, node: number, losses: readonly string[]) {
    this.name = timeline.name(node);
    this.losses = losses;
    this.lines = Array.from({ length: MOST_SOUGHT }, () => timeline.add('disk', [node], '…'));
  }

  /** The node has opened a damaged file, or has looked for one that is gone. */
  seek(path: string): void {
    this.sought.add(path);
  }

  write(): void {
    // A node that gives up does so at the last file that it has tried.
    const causes = new Set([...this.sought].slice(-MOST_SOUGHT).map((path) => this.lossOf(path)));
    const others = this.losses.filter((loss) => !causes.has(loss));
    const room = Math.max(0, MOST_NAMED - causes.size);
    const texts = [...causes, ...others.slice(0, room)];
    const unnamed = others.length - room;
    // The count stands in the first line, because a story that is cut may keep only that.
    if (unnamed > 0) texts[0] += `; ${count(unnamed, 'more loss is', 'more losses are')} not shown`;
    this.lines.forEach((line, i) => {
      const text = texts[i];
      line.text = text === undefined ? '' : `${this.name} ${text}`;
      line.isMishap = i < causes.size;
    });
  }

  private lossOf(path: string): string {
    const namesIt = (loss: string) => loss.includes(` ${path} `) || loss.includes(` ${path},`);
    // A long list of lost names has no middle.
    return this.losses.findLast(namesIt) ?? `has lost ${path} (the directory was not synced)`;
  }
}
