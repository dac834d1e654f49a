/**
 * A Tendermint that signs a block's digest and not its body, and whose certificates hold whole
 * votes. It stores nothing. Its messages have a `kind`, and it trusts a parser to check their form.
 */
import { createHash } from 'node:crypto';

export const defaultOptions = {
  // 'later-body': a proposal for a later round replaces the body that is kept for its digest.
  // 'first-version': a proposal with a false body counts as that of its round.
  // 'any-votes': the votes of a certificate may have any kind and round.
  flaw: 'none',
  /** Without it, a proposal has only the body, and the receiver computes the digest. */
  sendsDigest: true,
};

const QUORUM = 3;
const digestOf = (body) => createHash('sha256').update(body).digest('hex').slice(0, 16);

export const signsOnlyWithHost = true;

export default function createNode({ id, nodes, peers, send, sign, verify, options }) {
  const { flaw, sendsDigest } = options;
  const chain = [];
  const requests = [];
  const bodies = new Map();
  let round, step, locked, valid, heard, statusBefore;
  let timers = {};
  const votes = [];
  let lock = null;

  const height = () => chain.length + 1;
  const proposerOf = (at) => nodes[(height() - 1 + at) % nodes.length];
  const ofKind = (kind, at) => heard.filter((one) => one.kind === kind && one.round === at);
  const votesFor = (kind, at, digest) => ofKind(kind, at).filter((one) => one.digest === digest);
  const digestIn = ({ digest, body }) => (digest === undefined ? digestOf(body) : digest);

  function statementOf(message) {
    const { kind, round: at, validRound = null } = message;
    return { kind, height: message.height, round: at, digest: digestIn(message), validRound };
  }

  function proves(proof, kind, at, digest) {
    const isInPlace = (vote) => flaw === 'any-votes' || (vote.kind === kind && vote.round === at);
    const fitting = proof.filter(
      (vote) => isInPlace(vote) && vote.height === height() && vote.digest === digest,
    );
    const signed = fitting.filter((vote) => verify(vote.signature, statementOf(vote)));
    return new Set(signed.map(({ signature }) => signature.signer)).size >= QUORUM;
  }

  function say(kind, fields) {
    const unsigned = { kind, height: height(), round, ...fields };
    const message = { ...unsigned, signature: sign(statementOf(unsigned)) };
    heard.push(message);
    for (const peer of peers) send(peer, message);
  }

  function vote(kind, digest) {
    step = kind;
    const cast = { height: height(), view: round, value: digest };
    if (kind === 'prevote') votes.push(cast);
    else if (digest !== null) lock = cast;
    say(kind, { digest });
  }

  function after(name, ms, act) {
    timers[name] ??= setTimeout(() => {
      act();
      applyRules();
    }, ms);
  }

  function enter(next) {
    Object.values(timers).forEach(clearTimeout);
    [round, step, timers] = [next, 'propose', {}];
    if (proposerOf(round) === id) after('block', 100, propose);
    after('propose', 400 + 100 * round, () => step === 'propose' && vote('prevote', null));
  }

  function propose() {
    const request = requests.find((one) => !chain.some(({ body }) => body === one));
    const body = valid ? bodies.get(valid.digest) : (request ?? `empty ${height()}.${round}`);
    bodies.set(digestOf(body), body);
    const claim = { validRound: valid?.round ?? -1, proof: valid?.proof ?? [] };
    say('proposal', { ...(sendsDigest && { digest: digestOf(body) }), body, ...claim });
  }

  function startHeight() {
    [locked, valid, heard] = [null, null, []];
    enter(0);
  }

  function decideOrSkip() {
    for (const { kind, round: at, digest } of heard) {
      const proof = kind === 'precommit' ? votesFor(kind, at, digest) : [];
      if (proof.length >= QUORUM && bodies.has(digest)) {
        chain.push({ round: at, body: bodies.get(digest), proof });
        return startHeight();
      }
      const signers = heard.filter((one) => one.round === at).map((one) => one.signature.signer);
      if (at > round && new Set(signers).size > 1) enter(at);
    }
  }

  function prevoteOn(proposal) {
    const { body, validRound, proof } = proposal;
    const digest = digestIn(proposal);
    const isProved = validRound < round && proves(proof, 'prevote', validRound, digest);
    const isFree = !locked || locked.digest === digest || (isProved && validRound >= locked.round);
    vote('prevote', isFree && digestOf(body) === digest ? digest : null);
  }

  function applyRules() {
    decideOrSkip();
    const [proposal] = ofKind('proposal', round);
    if (proposal && step === 'propose') prevoteOn(proposal);
    const prevotes = ofKind('prevote', round);
    const proofs = prevotes.map(({ digest }) => votesFor('prevote', round, digest));
    const proof = proofs.find(({ length }) => length >= QUORUM);
    const digest = proof?.[0].digest;
    if (bodies.has(digest)) valid = { round, digest, proof };
    if (step === 'prevote' && (digest === null || bodies.has(digest))) {
      if (digest !== null) locked = valid;
      vote('precommit', digest);
      return applyRules();
    }
    if (step === 'prevote' && prevotes.length >= QUORUM) {
      after('prevote', 300, () => step === 'prevote' && vote('precommit', null));
    }
    if (ofKind('precommit', round).length >= QUORUM) after('next', 300, () => enter(round + 1));
  }

  function onStatus(from, status) {
    const block = chain[status.height - 1];
    if (block) return send(from, { kind: 'block', height: status.height, ...block });
    if (status.height !== height()) return;
    for (const message of heard) if (message.round >= status.round) send(from, message);
  }

  function onBlock({ round: at, body, proof }) {
    if (!proves(proof, 'precommit', at, digestOf(body))) return;
    chain.push({ round: at, body, proof });
    startHeight();
  }

  /** No signature covers the body or the proof, so anyone may have changed them. */
  function acceptsProposal(proposal) {
    const { round: at, body, validRound, proof, signature } = proposal;
    const digest = digestIn(proposal);
    if (signature.signer !== proposerOf(at)) return false;
    if (validRound >= 0 && !proves(proof, 'prevote', validRound, digest)) return false;
    const isWhole = digestOf(body) === digest;
    if (isWhole || (flaw === 'later-body' && at > round)) bodies.set(digest, body);
    return isWhole || flaw === 'first-version';
  }

  function onStatement(message) {
    const { kind, round: at, signature } = message;
    if (!verify(signature, statementOf(message))) return;
    if (ofKind(kind, at).some((one) => one.signature.signer === signature.signer)) return;
    if (kind !== 'proposal' || acceptsProposal(message)) heard.push(message);
  }

  startHeight();
  setInterval(() => {
    const status = { kind: 'status', height: height(), round };
    if (statusBefore === JSON.stringify(status)) for (const peer of peers) send(peer, status);
    statusBefore = JSON.stringify(status);
  }, 1000);

  return {
    submit({ key, value }) {
      requests.push(`${key}=${value}`);
      for (const peer of peers) send(peer, { kind: 'request', request: `${key}=${value}` });
    },
    receive(from, message) {
      if (message.kind === 'request') requests.push(message.request);
      else if (message.kind === 'status') onStatus(from, message);
      else if (message.height !== height()) return;
      else if (message.kind === 'block') onBlock(message);
      else onStatement(message);
      applyRules();
    },
    observe: () => ({
      decisions: new Map(chain.map(({ body }, i) => [i + 1, body])),
      view: round,
      role: proposerOf(round) === id ? 'primary' : 'backup',
      quorum: QUORUM,
      votes,
      lock,
    }),
  };
}
