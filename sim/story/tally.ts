/** What came of a run, by programs: requests, errors, restarts. */
import { count } from './words.ts';

interface Counts {
  asked: number;
  answered: number;
  failed: number;
  ended: number;
  restarts: number;
}

export class Tally {
  private readonly nodes = new Map<number, Counts>();

  asked(from: number, to: number): void {
    this.of(from).asked++;
    this.of(to).answered++;
  }
  /** A node has had no answer, or one that refuses. */
  failed(node: number): void {
    this.of(node).failed++;
  }
  /** A program has ended by an error. */
  ended(node: number): void {
    this.of(node).ended++;
  }
  restarted(node: number): void {
    this.of(node).restarts++;
  }
  private of(node: number): Counts {
    let counts = this.nodes.get(node);
    if (counts === undefined) {
      counts = { asked: 0, answered: 0, failed: 0, ended: 0, restarts: 0 };
      this.nodes.set(node, counts);
    }
    return counts;
  }

  /** `worker: asks 38 times, 2 errors`, one line for each program. */
  lines(programs: readonly string[]): string[] {
    return [...new Set(programs)].map((program) => {
      const own = programs.flatMap((name, node) => (name === program ? [this.of(node)] : []));
      const sum = (what: keyof Counts) => own.reduce((total, one) => total + one[what], 0);
      const parts = [
        sum('asked') > 0 ? `asks ${count(sum('asked'), 'time')}` : '',
        sum('answered') > 0 ? `is asked ${count(sum('answered'), 'time')}` : '',
        sum('failed') > 0 ? `${count(sum('failed'), 'request')} failed` : '',
        sum('ended') > 0 ? `ends by an error ${count(sum('ended'), 'time')}` : '',
        sum('restarts') > 0 ? count(sum('restarts'), 'restart') : '',
      ].filter((part) => part !== '');
      return `${program}: ${parts.length === 0 ? 'asks nobody' : parts.join(', ')}`;
    });
  }
}
