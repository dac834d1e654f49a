/** Rules get a reported integer of 64 bits as a string. A story shows it as it was printed. */
import { maskedValue } from '../../support/io/index.ts';
import { longIntegersIn } from '../../support/values/index.ts';

export class LongIntegers {
  private readonly known = new Set<string>();

  see(printed: readonly string[]): void {
    for (const line of printed.filter((one) => /schism/i.test(one)))
      for (const digits of longIntegersIn(line)) this.known.add(digits);
  }

  unquotedIn<T>(story: T): T {
    if (this.known.size === 0) return story;
    const bare = (whole: string, digits: string) => (this.known.has(digits) ? digits : whole);
    return maskedValue(story, (text) => text.replaceAll(/"(-?\d{16,})"(?!:)/g, bare));
  }
}
