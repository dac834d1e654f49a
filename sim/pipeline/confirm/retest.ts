/** Begins a test anew if a setting of the simulator has decided its result. */
import { NotSimulatedError } from '../../engine/index.ts';
import { changed, withFields, type Subject } from '../../load/run/index.ts';
import { nodeKindOf, setting } from '../../scenario/index.ts';

/** Settings that make a test more faithful, but less portable. Campaigns store them. */
export interface Settings {
  /** Programs get the host's `Math`. */
  readonly hostDetails?: true;
}

export function withSettings(subject: Subject, settings: Settings, seed: string): Subject {
  return settings.hostDetails ? withHostMath(subject, seed) : subject;
}

/** A mapping cannot say `mild`, so it states each behaviour of such a machine. */
function withHostMath(subject: Subject, seed: string): Subject {
  const { scenario } = subject;
  const plan = nodeKindOf(subject).machine?.(scenario, seed);
  if (plan === undefined) return subject;
  const stated = scenario.machine === 'mild' ? plan : scenario.machine;
  const machine = { ...(typeof stated === 'object' && stated), host_details: true };
  return withFields(subject, changed(subject, setting({ machine })));
}

/** The caller must repeat its test with these settings. The message tells the user so. */
export class Retest extends Error {
  readonly settings: Settings;
  /** Why the test is inconclusive if it cannot be repeated. */
  readonly remedy: string;

  constructor(settings: Settings, message: string, remedy: string) {
    super(message);
    this.settings = settings;
    this.remedy = remedy;
  }
}

/** `test` gets the subject, and the settings that have been added to it. */
export async function retesting<Result>(
  first: { readonly subject: Subject; readonly seed: string },
  tell: (line: string) => void,
  test: (subject: Subject, settings: Settings) => Promise<Result>,
): Promise<Result> {
  for (let settings: Settings = {}; ;) {
    try {
      return await test(withSettings(first.subject, settings, first.seed), settings);
    } catch (error) {
      if (!(error instanceof Retest)) throw error;
      const next = { ...settings, ...error.settings };
      // The changes of a regression file may undo a setting.
      if (JSON.stringify(next) === JSON.stringify(settings))
        throw new NotSimulatedError(error.remedy);
      tell(error.message);
      settings = next;
    }
  }
}
