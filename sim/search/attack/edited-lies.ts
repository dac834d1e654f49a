/** Attackers that send versions of their own true messages, each of which is wrong in one thing. */
import type { PendingEvent } from '../../engine/index.ts';
import { anyEdit, movedBy, nested, omissionsOf, spoiledVersions } from '../../faults/index.ts';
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
    const self = this.nameOf(first.from);
    const omissions = driver
      .inAnyOrder(omissionsOf(self, truth))
      .filter(({ message }) => library.forms.fits(nested(message)))
      .slice(0, EDITED_LIES.mostOmissions)
      .map(({ message }) => ({ message, marks: {} }));
    const spoiled = driver
      .inAnyOrder(spoiledVersions(self, truth))
      .slice(0, EDITED_LIES.mostSpoiled)
      .map(({ message, path }) => ({ message, marks: { spoils: path } }));
    const other = { message: anyEdit(this.forgerOf(first.from), truth, first.actor), marks: {} };
    const others = other.message !== truth && driver.percent(EDITED_LIES.anyEdit) ? [other] : [];
    const lies = [...driver.inAnyOrder([...omissions, ...spoiled]), ...others];
    for (const event of open) {
      for (const { message, marks } of lies) {
        this.tellAbout(event, { how: 'corrupt', ...marks }, message);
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
    const votes = movedBy(truth, (now) => [now + 1]);
    return votes.filter(() => this.driver.percent(EDITED_LIES.earlyVote));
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
      for (let left = 2; left > 0; left--) this.offer(from, actor, truth, 'replay');
      const others = driver.world.nodeIds.filter((id) => id !== this.nameOf(from));
      const aliases = others.flatMap((signer) => this.aliasesOf(from, truth, signer));
      for (const alias of aliases) this.offer(from, actor, alias, 'forge');
    }
  }
}

/**
 * One node or all also get each message for the same far view, twice. A node may follow f + 1 such
 * messages, although they have one signer, and then waits there.
 */
export class FarLies extends ScriptedLies {
  private readonly victims = this.driver
    .inAnyOrder(this.driver.world.correctNodes.map(({ index }) => index))
    .slice(0, this.driver.oneOf(EDITED_LIES.farVictims));
  private readonly far = this.driver.oneOf(EDITED_LIES.farViews);

  protected lieAbout(truth: Part, [first]: readonly PendingEvent[]): void {
    const { from } = first as PendingEvent;
    const versions = movedBy(truth, () => [this.far]);
    for (const to of this.victims.filter((node) => this.audience.includes(node))) {
      for (const said of [...versions, ...versions]) this.offer(from, to, said, 'flood');
    }
  }
}

/** A message lacks a field that true messages always have. */
export class MalformedLies extends ScriptedLies {
  protected lieAbout(truth: Part, heard: readonly PendingEvent[]): void {
    const { driver, library } = this;
    const event = driver.oneOf(heard);
    const omissions = omissionsOf(this.nameOf(event.from), truth).filter(
      ({ message }) => !library.forms.fits(nested(message)),
    );
    const chosen = driver.inAnyOrder(omissions).slice(0, EDITED_LIES.mostMalformed);
    for (const { message, path } of chosen) {
      this.tellAbout(event, { how: 'corrupt', lacks: path }, message);
    }
  }
}
