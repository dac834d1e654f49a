/** Attackers that send versions of their own true messages, each of which is wrong in one thing. */
import type { PendingEvent } from '../../engine/index.ts';
import { positionsOf, signedAs, spoiledVersions, withSignature } from '../../faults/index.ts';
import type { Part } from '../../faults/index.ts';
import { EDITED_LIES } from './odds.ts';
import { ScriptedLies } from './scripted-lies.ts';

/** A message lacks an optional field, has spoiled evidence, or is for the next view or position. */
export class EditedLies extends ScriptedLies {
  protected lieAbout(
    truth: Part,
    heard: readonly PendingEvent[],
    open: readonly PendingEvent[],
  ): void {
    const { driver, library } = this;
    const first = heard[0] as PendingEvent;
    const self = this.senderOf(first);
    const omissions = driver
      .inAnyOrder(library.shapes.wellFormedOmissions(truth, self))
      .slice(0, EDITED_LIES.mostOmissions)
      .map(({ message }) => ({ message, marks: {} }));
    const spoiled = driver
      .inAnyOrder(spoiledVersions(self, truth))
      .slice(0, EDITED_LIES.mostSpoiled)
      .map(({ message, path }) => ({ message, marks: { spoils: path } }));
    const lies = driver.inAnyOrder([...omissions, ...spoiled]);
    for (const event of open) {
      for (const { message, marks } of lies) {
        this.tellBeside(event, { how: 'corrupt', ...marks }, message);
      }
    }
    this.letThemFinish();
    // A node may keep only the latest message of each sender, so these come after the truth.
    for (const event of open) driver.perform(event);
    for (const said of this.early(truth)) {
      for (const { actor } of heard) this.offer(first.from, actor, said, 'corrupt');
    }
  }

  /** A vote for the next view or position, which its receiver may keep for later. */
  private early(truth: Part): Part[] {
    if (!this.isVote(truth)) return [];
    return positionsOf(truth)
      .filter(() => this.driver.percent(EDITED_LIES.earlyVote))
      .map(([name, value]) => ({ ...truth, [name]: value + 1 }));
  }
}

/** A vote comes again with a new signature, and under every other name. */
export class RepeatedVotes extends ScriptedLies {
  protected lieAbout(
    truth: Part,
    heard: readonly PendingEvent[],
    open: readonly PendingEvent[],
  ): void {
    const { driver } = this;
    if (!this.isVote(truth)) return;
    // One node alone gets through the phase that is cut, so it has no true quorum in the next.
    const receivers = open.length > 0 ? open : [driver.oneOf(heard)];
    for (const { from, actor } of receivers) {
      const forger = this.forgerOf(from);
      for (let left = 2; left > 0; left--) this.offer(from, actor, truth, 'replay');
      for (const signer of driver.world.nodeIds.filter((id) => id !== forger.self)) {
        const alias = signedAs(forger, truth, forger.self, signer);
        this.offer(from, actor, alias, 'forge');
        this.offer(from, actor, withSignature(alias, { signer, tag: 0 }), 'forge');
      }
    }
  }
}

/** A message lacks a field that true messages always have. */
export class MalformedLies extends ScriptedLies {
  protected lieAbout(truth: Part, heard: readonly PendingEvent[]): void {
    const { driver, library } = this;
    const event = driver.oneOf(heard);
    const omissions = library.shapes.malformedOmissions(truth, this.senderOf(event));
    const chosen = driver.inAnyOrder(omissions).slice(0, EDITED_LIES.mostMalformed);
    for (const { message, path } of chosen) {
      this.tellBeside(event, { how: 'corrupt', lacks: path }, message);
    }
  }
}
