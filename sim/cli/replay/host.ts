/** How this host differs from the one that recorded a trace of Linux nodes. */
import { printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';

export interface OtherHost {
  readonly host: readonly { name: string; recorded: string; actual: string | null }[];
  readonly lines: readonly string[];
  /** The user's own code has changed. Any other difference matters only if the run differs. */
  readonly isOtherProgram: boolean;
  readonly lacksFile: boolean;
}

export async function otherHost({ footer }: Trace): Promise<OtherHost | null> {
  if (footer?.host === undefined) return null;
  const { hostDifferences } = await import('../../programs/cluster/index.ts');
  const host = hostDifferences(footer.host);
  if (host.length === 0) return null;
  const lines = host.map(({ name, recorded, actual }) => {
    if (name === 'kernel')
      return "Schism's model of Linux has changed, and with it the timing of threads";
    if (name === 'processor') return printable(`the processor was ${recorded}, and is ${actual}`);
    if (recorded === 'unreadable') return `${printable(name)} is new`;
    if (name.endsWith('/')) return `the folder ${printable(name)} has other files`;
    return `${printable(name)} ${actual === null ? 'is missing' : 'has changed'}`;
  });
  const isOtherProgram = host.some(
    ({ name, actual }) =>
      actual !== null && !/^(?:processor$|kernel$|\/(?:usr|lib|lib64|etc|bin)\/)/.test(name),
  );
  return { host, lines, isOtherProgram, lacksFile: host.some(({ actual }) => actual === null) };
}
