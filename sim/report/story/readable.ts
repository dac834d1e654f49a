/** Decodes binary messages for lists of events. Stored labels stay: replays compare them. */
import { descriptionsIn } from '../../programs/cluster/reports/description.ts';
import { encodedText } from '../../programs/wire/encoded.ts';
import { cut } from '../../programs/wire/message.ts';
import { carriedBy } from '../../support/values/index.ts';
import type { Trace, TraceEvent } from '../../trace/index.ts';
import { Descriptions } from './descriptions.ts';

const LONGEST = 300;

const printedIn = ({ event: { event, context } }: NonNullable<TraceEvent['logs']>[number]) =>
  event === 'printed' && typeof context?.['text'] === 'string' ? context['text'] : '';

/** Whether a printed line only gives a message its text. */
export const describesMessage = (line: string): boolean => descriptionsIn(line).length > 0;

/** Returns a function that gives an event of this trace as readers see it. */
export function readableIn({ events }: Pick<Trace, 'events'>): (event: TraceEvent) => TraceEvent {
  const descriptions = new Descriptions();
  let read = 0;
  return (event) => {
    const logs = event.logs?.filter((log) => !describesMessage(printedIn(log))) ?? [];
    const data = carriedBy(event.payload);
    if (data === '') return { ...event, logs };
    for (; read < event.index; read++)
      for (const log of events[read]?.logs ?? []) descriptions.read(printedIn(log));
    const text = descriptions.textOf(data) ?? encodedText(data);
    if (text === null) return { ...event, logs };
    return { ...event, logs, stem: event.stem.replace(/ .*/, ''), words: cut(text, LONGEST) };
  };
}
