/** `cut_writes`: where a crash or a partition cuts a write that needs several TCP segments. */
import { mixString, valueOf } from '../../../engine/index.ts';
import type { AnyMessage, CutWrite, WriteInFlight } from '../../../engine/index.ts';
import type { MachinePlan } from '../../../scenario/index.ts';
import { planFor, tcp, type Process, type Segment } from '../../machine/index.ts';
import { serverOf } from '../phases/processes.ts';

type Message = AnyMessage & Partial<Pick<Segment, 'items'>>;

export function cutWrite(
  message: Message,
  machine: unknown,
  write: WriteInFlight,
): CutWrite | null {
  const { sender, receiver, runSeed } = write;
  if (planFor(machine as MachinePlan, sender).cut_writes === undefined) return null;
  const { life } = write.receiverState as { readonly life: Process };
  // Stand-ins are not under test, and read their input as it was written.
  if (!life.isUserCode && serverOf(life) === undefined) return null;
  const { items = [] } = message;
  const index = items.findIndex(
    (item) => typeof item === 'string' && item.length > tcp.SEGMENT.ethernet,
  );
  if (index < 0) return null;
  const bytes = items[index] as string;
  const segments = Math.ceil(bytes.length / tcp.SEGMENT.ethernet);
  // The place does not depend on the time, so it stays when the shrinker moves the fault.
  const arriving = 1 + valueOf(mixString(segments, runSeed), segments - 1);
  const cutAfter = arriving * tcp.SEGMENT.ethernet;
  const head = {
    ...message,
    isCut: true,
    items: [...items.slice(0, index), bytes.slice(0, cutAfter)],
  };
  const tail = { ...message, items: [bytes.slice(cutAfter), ...items.slice(index + 1)] };
  const text = `a fault cut a write of ${bytes.length} bytes to ${receiver} after ${cutAfter}`;
  // All cuts of a host count as one occurrence. The shrinker removes single ones with their faults.
  return { head, tail, report: { host: sender, behaviour: 'cut_writes', nth: 1, text } };
}
