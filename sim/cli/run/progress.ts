/** The progress line of a single run. */
import type { World } from '../../engine/index.ts';
import { LiveLine, perSecond, runProgressText, type Io } from '../terminal/index.ts';

export class Progress {
  private readonly io: Io;
  private readonly untilUs: number;
  private readonly line: LiveLine;
  private readonly since: number;

  constructor(io: Io, untilUs: number) {
    this.io = io;
    this.untilUs = untilUs;
    this.line = new LiveLine(io);
    this.since = io.clock();
  }

  show({ now, counters }: World): void {
    this.line.show(() => {
      const percent = Math.min(100, Math.floor((100 * now) / this.untilUs));
      const speed = perSecond(counters.events, this.io.clock() - this.since);
      return `${percent} %   ${runProgressText({ now, counters })}   ${speed}/s`;
    });
  }

  clear(): void {
    this.line.clear();
  }
}
