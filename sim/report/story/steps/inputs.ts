/** The input of an event in words: who sent what. */
import { distinctText, requestName } from '../../../../protocols/common/index.ts';
import { describeCommand, EventKind, exactText, payloadType } from '../../../engine/index.ts';
import type { Answer, AnyMessage, PendingEvent, Request, World } from '../../../engine/index.ts';
import type { ClassDetails, WithClassDetails } from '../../../engine/index.ts';
import { ms } from '../../../faults/index.ts';
import { isSignature, messageFields } from '../../../trace/index.ts';
import { attempt, brief, type Step } from './step.ts';

const LATE_MS = 100;

type Input = Pick<Step, 'sender' | 'type' | 'content' | 'request' | 'sequence' | 'message'>;
type Incoming = Pick<PendingEvent, 'kind' | 'from' | 'payload' | 'name' | 'key'>;

export function actorName({ nodeIds, clients }: World, actor: number): string | null {
  return nodeIds[actor] ?? clients[actor - nodeIds.length]?.id ?? null;
}

export function inputOf(world: World, event: Incoming): Input {
  const { type, content, ...rest } = wholeInput(world, event);
  return { ...rest, type: brief(type), content: brief(content) };
}

/** A timer of a node, as a story calls it. A key only tells apart timers of one name. */
export function timerInStory(
  { protocol, nodes }: World,
  { actor, name, key }: Pick<PendingEvent, 'actor' | 'name' | 'key'>,
): Pick<PendingEvent, 'name' | 'key'> {
  const state = nodes[actor]?.state;
  const title =
    state && attempt(() => (protocol as WithClassDetails).timerInStory?.(state, name, key));
  return title && title !== name ? { name: title, key: '' } : { name, key };
}

/** A timer of a class first lets what was due before it run, and then may not fire itself. */
export function asItRan(
  { notes }: Pick<Step, 'notes'>,
  { dueBefore }: ClassDetails,
): Partial<Pick<Step, 'type' | 'content' | 'notes'>> {
  if (dueBefore === undefined) return {};
  const { name, isTimer, lateMs, heldMs = 0, isAlone } = dueBefore;
  const late = lateMs >= LATE_MS ? [`${ms(1000 * lateMs)} late`] : [];
  const held = heldMs >= LATE_MS ? [`by its node's clock ${ms(1000 * heldMs)} earlier`] : [];
  if (isAlone) return { type: name, content: '', notes: [...late, ...held] };
  const isNews = !isTimer && late.length > 0;
  return isNews ? { notes: [...notes, `after a ${name} that is ${late.join('')}`] } : {};
}

/** Describes the messages of a class again, now that they can be compared. */
export function withDecidingFields(
  { protocol, violation }: World,
  steps: readonly Step[],
): readonly Step[] {
  const { describeTogether } = protocol as WithClassDetails;
  const deliveries = steps.flatMap((step) =>
    step.message ? { step, message: step.message, sender: step.sender } : [],
  );
  const texts = attempt(() => describeTogether?.(deliveries, violation?.message ?? ''));
  if (!texts) return steps;
  const contents = new Map(deliveries.map(({ step }, i) => [step, brief(texts[i] ?? '')]));
  return steps.map((step) => ({ ...step, content: contents.get(step) ?? step.content }));
}

/** Names the writes that have one command, which would look like one request and its retry. */
export function withDistinctWrites(steps: readonly Step[]): Step[] {
  const labelOf = ({ content, request }: Step) => ({ text: content, request });
  const writes = steps.filter(({ request }) => request !== undefined).map(labelOf);
  return steps.map((step) =>
    step.request === undefined ? step : { ...step, content: distinctText(labelOf(step), writes) },
  );
}

function wholeInput(world: World, { kind, from, payload, name, key }: Incoming): Input {
  const sender = actorName(world, from);
  switch (kind) {
    case EventKind.message:
      return {
        sender,
        type: payloadType(payload),
        message: payload as AnyMessage,
        content: fieldsText(world, payload as AnyMessage, sender),
      };
    case EventKind.request: {
      const { command, sequence } = payload as Request;
      const request = sender === null && command.type === 'put' ? requestName(payload) : undefined;
      const content = describeCommand(command);
      return { sender: sender ?? 'client', type: '', content, request, sequence };
    }
    case EventKind.response: {
      const { response } = payload as Answer;
      if (response.type === 'error') return { sender, type: response.code, content: '' };
      return { sender, type: 'ok', content: exactText(response.value ?? null) };
    }
    default:
      return { sender: null, type: name, content: key };
  }
}

function fieldsText({ protocol }: World, message: AnyMessage, sender: string | null): string {
  // The signer matters only if another node has passed the message on.
  const unsigned = Object.entries(message).filter(
    ([, value]) => !isSignature(value) || value.signer !== sender,
  );
  const { describeInStory } = protocol as WithClassDetails;
  const described = attempt(() =>
    (describeInStory?.(message) ?? protocol.describe?.(message))?.replace(` of=${sender}`, ''),
  );
  return described ?? messageFields(Object.fromEntries(unsigned));
}
