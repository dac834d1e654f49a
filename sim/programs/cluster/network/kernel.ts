/** The part of TCP that the Linux kernel handles without the program. */
import type { AnyMessage, Kernel, StreamPart } from '../../../engine/index.ts';
import type { MachinePlan } from '../../../scenario/index.ts';
import { planFor, tcp, PROBE, type Syn, type Segment, type Process } from '../../machine/index.ts';
import { cutWrite } from './cut-write.ts';

type Message = AnyMessage & Partial<Pick<Segment, 'items' | 'got' | 'givesUpMs'>>;

/** tcp(7): `tcp_retries2` is 15, which takes 924.6 s. The socket times a `connect` itself. */
const data = { firstUs: 200_000, giveUpUs: 924_600_000, isProbe: false };
const handshake = { firstUs: 1_000_000, giveUpUs: null, isProbe: false };
/** Node has the kernel send ten keep-alive probes, one a second. */
const probe = { firstUs: 0, giveUpUs: 10_000_000, isProbe: true };

export const kernel: Kernel = {
  retransmission({ items = [], got, givesUpMs }: Message, machine, node) {
    const own = givesUpMs === undefined ? {} : { giveUpUs: 1000 * givesUpMs };
    if (got === PROBE) return { ...probe, ...own };
    const timers = tcp.synIn(items) === null ? { ...data, ...own } : handshake;
    const backsOff = planFor(machine as MachinePlan, node).retransmit_backoff !== undefined;
    return backsOff ? timers : { ...timers, firstUs: 0 };
  },
  takes({ items = [] }: Message) {
    const syn = tcp.synIn(items);
    return syn !== null && syn.isAccepted !== true;
  },
  whilePaused(message: Message, state) {
    const { items = [] } = message;
    const syn = tcp.synIn(items) as Syn;
    const { life } = state as { readonly life: Process };
    const back = reversed(message);
    if (tcp.findListener(life.servers(), syn) === undefined) {
      return { reply: { type: 'Reset', stream: { ...back, reset: true } } };
    }
    const reply: Message = { type: 'Accept', stream: back, items: [true], got: 0 };
    const queued: Message = { ...message, items: items.with(0, { ...syn, isAccepted: true }) };
    return { reply, queued };
  },
  whileDown(message: Message, machine, node, report): Message | null {
    if (!this.takes(message)) return null;
    if (planFor(machine as MachinePlan, node).proxied_ports === undefined) return null;
    report?.('proxied-port');
    return { type: 'End', stream: reversed(message), items: [true, null], got: 0 };
  },
  cut: cutWrite,
  pageCache: (state) => (state as { readonly life: Process }).life.written(),
};

/**
 * The chunk that notifies a socket that its kernel has timed out this direction of the connection.
 */
export function timeoutOf(direction: string): Segment {
  const [key, up] = [direction.slice(0, -1), direction.endsWith('<')];
  return { key, up, reset: true, hasTimedOut: true, items: [], got: 0 };
}

function reversed({ stream }: Message): StreamPart {
  const { key, up } = stream as StreamPart;
  return { key, up: !up };
}
