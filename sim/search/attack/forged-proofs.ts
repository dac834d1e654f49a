/**
 * Attackers that claim a lock or a decision with a false certificate: one that is short, empty,
 * invalid, padded with one signer, or made of the true votes for something else. They back the
 * votes of a deceived node as borrowed lies do.
 */
import { EventKind, type PendingEvent } from '../../engine/index.ts';
import { asOwn, claimIn, flattened, inPlaceOf, kindOf } from '../../faults/index.ts';
import { nestingOf, valueIn, withCertificate } from '../../faults/index.ts';
import { withOneMismatch, withOwnClaim } from '../../faults/index.ts';
import { Proofs, type Certificate, type Part, type Proof } from '../../faults/index.ts';
import { BorrowedLies } from './borrowed-lies.ts';
import { FORGED_PROOFS } from './odds.ts';
import { placeField, placeIn } from './profile.ts';
import { borrowedLies } from './rivals.ts';

export class ForgedProofs extends BorrowedLies {
  /** A view may begin with such a message that is no phase, as if its receiver were behind. */
  protected override volunteer(): void {
    const { driver, library } = this;
    const certificate = driver.oneOf(
      library.certificates.filter(({ example }) => !library.phases.includes(example['type'])),
    );
    if (certificate === undefined || !driver.percent(FORGED_PROOFS.unasked)) return;
    const attacker = driver.oneOf(this.nodes);
    const latest = driver.truths.findLast(({ message }) => message['type'] === library.phases[0]);
    const own = asOwn(this.forgerOf(attacker), certificate.example);
    const model = inPlaceOf(own, latest?.message ?? {});
    const lies = this.forgeries(attacker, model, certificate).false;
    for (const lie of lies) borrowedLies.add(lie);
    this.tryOn(this.audience, (to) => this.invent(attacker, to, lies));
  }

  override forestall(event: PendingEvent): void {
    const isVote =
      event.kind === EventKind.message && this.isVote(flattened(event.payload as Part));
    if (isVote) super.forestall(event);
  }

  protected override lieAbout(truth: Part, _heard: unknown, open: readonly PendingEvent[]): void {
    const { driver, library } = this;
    const from = open[0]?.from;
    const certificates = library.certificates.filter((one) => one.kind === kindOf(truth));
    this.joinEarly(truth);
    if (from === undefined || certificates.length === 0) return;
    const isPhase = library.phases.includes(truth['type']);
    if (!isPhase && !driver.percent(FORGED_PROOFS.besidePhases)) return;
    const stale = driver.inAnyOrder(certificates).flatMap((certificate) => {
      const lies = this.forgeries(from, truth, certificate);
      const isIncomplete = valueIn(truth, certificate.path) === undefined;
      for (const lie of isIncomplete ? [...lies.false, ...lies.stale] : []) borrowedLies.add(lie);
      this.tryBefore(open, lies.false);
      return lies.stale;
    });
    if (!isPhase || !driver.percent(FORGED_PROOFS.stale)) return;
    for (const event of open) this.isAnswered(() => this.precede(event, stale));
  }

  /** Versions of `model` for a few claims. A true proof would end the trial, so it is apart. */
  private forgeries(
    attacker: number,
    model: Part,
    certificate: Certificate,
  ): Record<'false' | 'stale', Part[]> {
    const { driver, library } = this;
    // A phase stays in its own view, and can quote no vote of it.
    const isPhase = library.phases.includes(model['type']);
    const place = isPhase ? placeIn(model, library.placeNames) : null;
    const truths = driver.truths
      .map(({ message }) => message)
      .filter((message) => placeIn(message, library.placeNames) !== place);
    const forger = this.forgerOf(attacker);
    const nesting = nestingOf(certificate, library.certificates);
    const proofs = new Proofs(nesting?.member ?? certificate, forger, library.quorum, truths);
    const isPlace = ({ path }: { readonly path: readonly string[] }): boolean =>
      isPhase && library.placeNames.some((name) => placeField(model, name) === path.join());
    const fixed = claimIn(model, {
      ...certificate,
      bindings: certificate.bindings.filter(isPlace),
    });
    const told = claimIn(model, certificate);
    const said = ({ claim, items, isBorrowed }: Proof): Part[] => {
      const message = withCertificate(model, certificate, { ...told, ...claim }, items);
      const lies = nesting ? withOwnClaim(forger.self, message, nesting, claim) : [message];
      for (const lie of isBorrowed === true ? lies : []) borrowedLies.add(lie);
      return lies;
    };
    const borrowed = library.messages.map(({ message }) => message);
    const drawn = Array.from({ length: FORGED_PROOFS.claims }, () =>
      proofs.draw(told, fixed, borrowed),
    );
    const stale = proofs.stale(fixed);
    const mismatched = stale.flatMap(({ claim }) => withOneMismatch(model, certificate, claim));
    return { false: [...mismatched, ...drawn.flat().flatMap(said)], stale: stale.flatMap(said) };
  }
}
