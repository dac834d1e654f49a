/** The texts that programs have printed for their own messages. */
import { descriptionsIn } from '../../programs/cluster/reports/description.ts';
import { framings } from '../../programs/wire/encoded.ts';

const LONGEST = 2000;

export class Descriptions {
  private readonly texts = new Map<string, string>();

  /** Returns whether the line describes a message. */
  read(line: string): boolean {
    const found = descriptionsIn(line);
    for (const [bytes, text] of found) this.texts.set(bytes, oneLine(text));
    return found.length > 0;
  }

  textOf(bytes: string): string | null {
    if (this.texts.size === 0) return null;
    const frames = framings(bytes).find((all) => all.every((one) => this.texts.has(one)));
    return frames?.map((one) => this.texts.get(one)).join(' | ') || null;
  }
}

export const oneLine = (text: string, most = LONGEST): string =>
  text
    .slice(0, most)
    .replaceAll(/[\s\p{C}]+/gu, ' ')
    .trim();
