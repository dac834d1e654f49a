/** The input of an event in words: who sent what. */
import { distinctText, requestName } from '../../../../protocols/common/index.ts';
import { describeCommand, EventKind, exactText, payloadType } from '../../../engine/index.ts';
import type { Answer, AnyMessage, PendingEvent, Request, World } from '../../../engine/index.ts';
import { withoutTags } from '../../../support/values/index.ts';
import { isSignature, messageFields } from '../../../trace/index.ts';
import { attempt, brief, type Step } from './step.ts';

type Input = Pick<Step, 'sender' | 'type' | 'content' | 'request'>;

export function actorName({ nodeIds, clients }: World, actor: number): string | null {
  return nodeIds[actor] ?? clients[actor - nodeIds.length]?.id ?? null;
}

export function inputOf(world: World, event: PendingEvent): Input {
  const { type, content, ...rest } = wholeInput(world, event);
  return { ...rest, type: brief(type), content: brief(content) };
}

/** Names the writes that have one command, which would look like one request and its retry. */
export function withDistinctWrites(steps: readonly Step[]): Step[] {
  const labelOf = ({ content, request }: Step) => ({ text: content, request });
  const writes = steps.filter(({ request }) => request !== undefined).map(labelOf);
  return steps.map((step) =>
    step.request === undefined ? step : { ...step, content: distinctText(labelOf(step), writes) },
  );
}

function wholeInput(world: World, { kind, from, payload, name, key }: PendingEvent): Input {
  const sender = actorName(world, from);
  switch (kind) {
    case EventKind.message:
      return {
        sender,
        type: payloadType(payload),
        content: fieldsText(world, payload as AnyMessage, sender),
      };
    case EventKind.request: {
      const { command } = payload as Request;
      const request = sender === null && command.type === 'put' ? requestName(payload) : undefined;
      return { sender: sender ?? 'client', type: '', content: describeCommand(command), request };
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
  // Stored schedules quote `describe`, so only the story drops the tags of a class.
  const shown = protocol.hasOpaqueState ? (withoutTags(message) as AnyMessage) : message;
  const described = attempt(() => protocol.describe?.(shown).replace(` of=${sender}`, ''));
  return described ?? messageFields(Object.fromEntries(unsigned));
}
