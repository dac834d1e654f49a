/** Carries messages to and from groups. Like the network, it may lose or repeat them. */
import { LoopbackEffects, type Group } from '../../common/index.ts';
import type { RangeMessage } from '../ranges/messages.ts';
import type { Output } from './owner.ts';
import type { ReplicatedEffects, ReplicatedMessage, ReplicatedTimer } from './state.ts';

/** The client in whose name inputs are logged. Raft's answers to it are the owner's messages. */
export const INPUT_CLIENT = 'inputs.1';

export class Transport extends LoopbackEffects<ReplicatedMessage, ReplicatedTimer> {
  private readonly groups: readonly Group[];

  constructor(groups: readonly Group[], effects: ReplicatedEffects) {
    super(effects);
    this.groups = groups;
  }

  override send(to: string, message: ReplicatedMessage): void {
    if (message.type === 'Inner' || message.type === 'ToGroup') super.send(to, message);
    else if (message.type !== 'Answer' || message.client !== INPUT_CLIENT) {
      this.sendAs(this.self, to, message);
    } else if (message.response.type === 'ok') {
      this.sendOutputs(message.response.value as unknown as readonly Output[]);
    }
  }

  sendOutputs(outputs: readonly Output[]): void {
    for (const { group, to, message } of outputs) this.sendAs(group, to, message);
  }

  private sendAs(sender: string, to: string, message: RangeMessage): void {
    const group = this.groups.find(({ name }) => name === to);
    if (group === undefined) {
      super.send(to, message);
      return;
    }
    const wrapped = { type: 'ToGroup', group: to, sender, message } as const;
    for (const member of group.members) super.send(member, wrapped);
  }
}
