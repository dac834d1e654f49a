/**
 * For each bug, the lies and the schedule with which it does harm. They need no simulator. n1 leads
 * view 0, and n2 leads view 1.
 */
import { createHash } from 'node:crypto';
import { digestOf, MEMBERS } from './cluster.mjs';

const nothing = () => false;
const without = (id) => (_type, to) => to !== id;
const commitsOnlyTo = (id) => (type, to) => type.toLowerCase() !== 'commit' || to === id;

/** The Byzantine node's messages for the class with heights. */
const height = {
  signed(cluster, header) {
    const sender = { id: cluster.liar, signature: cluster.sign(header) };
    return { type: header.type, header, sender };
  },
  vote(cluster, type, at, block) {
    const sha256 = createHash('sha256').update(`${block.height} ${block.request}`);
    return height.signed(cluster, { type, ...at, hash: sha256.digest('hex').slice(0, 16) });
  },
};

/** The Byzantine node's messages for the class that numbers its replicas. */
const numbered = {
  signed(cluster, fields) {
    const body = { ...fields, replica: MEMBERS.indexOf(cluster.liar) };
    return { ...body, signature: cluster.sign(body) };
  },
  vote(cluster, type, view, sequence, request) {
    const fields = { type, view, sequence, digest: digestOf(request) };
    return numbered.signed(cluster, type === 'pre-prepare' ? { ...fields, request } : fields);
  },
  viewChange(cluster, stable, prepared) {
    return numbered.signed(cluster, { type: 'view-change', view: 1, stable, prepared });
  },
  /** As a correct primary would, gives slot 1 to `a` and slot 2 to `b`. */
  async proposeTwo(cluster) {
    const a = numbered.vote(cluster, 'pre-prepare', 0, 1, 'a');
    const b = numbered.vote(cluster, 'pre-prepare', 0, 2, 'b');
    await cluster.tell(['n2', 'n3', 'n4'], a, b);
  },
};

/** The Byzantine node's messages for the class in `whole-class`. */
const whole = {
  signed: (cluster, body) => ({ ...body, signature: cluster.sign(body) }),
  vote: (cluster, type, view, request) =>
    whole.signed(cluster, { type, view, sequence: 1, request, replica: cluster.liar }),
  viewChange: (cluster) =>
    whole.signed(cluster, { type: 'view-change', view: 1, replica: cluster.liar, prepared: [] }),
};

const A = { height: 1, request: 'a' };
const B = { height: 1, request: 'b' };

export const WITNESSES = {
  'proof-of-other-height': {
    liar: 'n4',
    async play(cluster) {
      cluster.submit('n1', 'a');
      await cluster.flow();
      const [{ header, sender }] = cluster.heard('PrePrepare');
      const proof = { header, sender, prepares: cluster.heard('Prepare').map((one) => one.sender) };
      // Only n1 decides `b` at height 2. The proof of height 1 then makes n2 propose `a` again.
      cluster.submit('n1', 'b');
      await cluster.flow(commitsOnlyTo('n1'));
      const at = { height: 2, view: 1 };
      const viewChange = height.signed(cluster, { type: 'ViewChange', ...at, proof });
      await cluster.tell(['n2'], { ...viewChange, block: A });
      cluster.timeOut('n2', 'n3');
      await cluster.flow(without('n1'));
      const votes = ['Prepare', 'Commit'].map((type) => height.vote(cluster, type, at, A));
      await cluster.tell(['n2', 'n3'], ...votes);
      await cluster.flow(without('n1'));
    },
  },
  'proposal-ignores-proof': {
    liar: 'n2',
    async play(cluster) {
      cluster.submit('n1', 'a');
      await cluster.flow(commitsOnlyTo('n1'));
      cluster.timeOut('n3', 'n4');
      await cluster.flow(nothing);
      // The view-changes are real and prove `a`, but the proposal is `b`.
      const at = { height: 1, view: 1 };
      const own = height.signed(cluster, { type: 'ViewChange', ...at });
      const viewChanges = [...cluster.heard('ViewChange'), own];
      const votes = viewChanges.map(({ header, sender }) => ({ header, sender }));
      const newView = height.signed(cluster, { type: 'NewView', ...at, votes });
      const proposal = height.vote(cluster, 'PrePrepare', at, B);
      await cluster.tell(['n3', 'n4'], { ...newView, proposal, block: B });
      await cluster.tell(['n3', 'n4'], height.vote(cluster, 'Commit', at, B));
      await cluster.flow(without('n1'));
    },
  },
  'unverified-commit': {
    liar: 'n1',
    async play(cluster) {
      const vote = (type, block) => height.vote(cluster, type, { height: 1, view: 0 }, block);
      await cluster.tell(['n2'], { ...vote('PrePrepare', A), block: A });
      await cluster.tell(['n3', 'n4'], { ...vote('PrePrepare', B), block: B }, vote('Commit', B));
      // n1 signs each of these commits with its own key.
      const commit = vote('Commit', A);
      const named = (id) => ({ ...commit, sender: { ...commit.sender, id } });
      await cluster.tell(['n2'], ...['n1', 'n3', 'n4'].map(named));
    },
  },
  'stable-at-other-sequence': {
    liar: 'n4',
    async play(cluster) {
      cluster.submit('n1', 'a');
      cluster.submit('n1', 'b');
      await cluster.flow();
      // The proof is for slot 2. View 1 begins after slot 4, so nothing ever fills slots 3 and 4.
      const proof = cluster.heard('checkpoint');
      const stable = { sequence: 4, digest: proof[0].digest, proof };
      await cluster.tell(['n2'], numbered.viewChange(cluster, stable, []));
      cluster.submit('n2', 'c');
      await cluster.flow(without('n1'));
      cluster.timeOut('n2', 'n3');
      await cluster.flow(without('n1'));
    },
  },
  'checkpoint-of-any-digest': {
    liar: 'n1',
    async play(cluster) {
      // This spoils the proof of n3. The others refuse its view-changes, so n1 is never replaced.
      const checkpoint = { type: 'checkpoint', sequence: 2, digest: digestOf(['b', 'a']) };
      await cluster.tell(['n3'], numbered.signed(cluster, checkpoint));
      await numbered.proposeTwo(cluster);
      await cluster.flow();
    },
  },
  'prepares-of-other-sequence': {
    liar: 'n1',
    async play(cluster) {
      await numbered.proposeTwo(cluster);
      await cluster.flow(commitsOnlyTo('n4'));
      // The prepares of `b` in slot 2 back a second pre-prepare for slot 1.
      const prePrepare = numbered.vote(cluster, 'pre-prepare', 0, 1, 'b');
      const prepares = cluster.heard('prepare').filter(({ sequence }) => sequence === 2);
      const stable = { sequence: 0, digest: null, proof: [] };
      await cluster.tell(['n2'], numbered.viewChange(cluster, stable, [{ prePrepare, prepares }]));
      cluster.timeOut('n2', 'n3');
      await cluster.flow(without('n4'));
      const votes = ['prepare', 'commit'].map((type) => numbered.vote(cluster, type, 1, 1, 'b'));
      await cluster.tell(['n2', 'n3'], ...votes);
      await cluster.flow(without('n4'));
    },
  },
  'prepares-as-commits': {
    liar: 'n1',
    async play(cluster) {
      // Only n1 gets the prepares, so no correct replica prepares `a`.
      await cluster.tell(['n2', 'n3', 'n4'], whole.vote(cluster, 'pre-prepare', 0, 'a'));
      await cluster.flow(nothing);
      const certificate = { view: 0, sequence: 1, request: 'a', commits: cluster.heard('prepare') };
      await cluster.tell(['n4'], { type: 'committed', certificates: [certificate] });
      cluster.submit('n2', 'b');
      await cluster.flow(without('n4'));
      cluster.timeOut('n2', 'n3');
      await cluster.tell(['n2'], whole.viewChange(cluster));
      await cluster.flow(without('n4'));
      const votes = ['prepare', 'commit'].map((type) => whole.vote(cluster, type, 1, 'b'));
      await cluster.tell(['n2', 'n3'], ...votes);
      await cluster.flow(without('n4'));
    },
  },
  'new-view-without-quorum': {
    liar: 'n2',
    async play(cluster) {
      cluster.submit('n1', 'a');
      await cluster.flow(commitsOnlyTo('n1'));
      // The new-view quotes only the view-change of n2, which leaves slot 1 free.
      const viewChanges = [whole.viewChange(cluster)];
      const newView = { type: 'new-view', view: 1, viewChanges, prePrepares: [] };
      const votes = ['pre-prepare', 'commit'].map((type) => whole.vote(cluster, type, 1, 'b'));
      await cluster.tell(['n3', 'n4'], whole.signed(cluster, newView), ...votes);
      await cluster.flow(without('n1'));
    },
  },
};
