/** The gaps that show a slip in the code around a class, which leaves a check blind. */
import { hasFact, namesIn, recordsIn, type Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { printable } from '../support/values/index.ts';

/** Fewer runs of single-decree consensus may all decide the first command. */
const ENOUGH_RUNS = 20;
/** A crash leaves a few commands open. If more stay open, `submit` may never tell of a success. */
const MOST_OPEN_SHARE = 0.1;
/** A follower's refusal may be more frequent than the leader's error. */
const MOST_ERRORS = 3;

export function slipGaps(tally: Readonly<Tally>): Reason[] {
  const fields = namesIn(tally, 'field-empty').filter(
    (name) => !hasFact(tally, 'field-filled', name),
  );
  const nullVotes = tally['vote-for-null'];
  return [
    ...(fields.length === 0 ? [] : [reason('field-always-undefined', { fields })]),
    ...alikeDecisions(tally),
    ...(nullVotes === undefined ? [] : [reason('vote-for-null', { runs: nullVotes })]),
    ...throwingCommands(tally),
  ];
}

type Commands = ReturnType<typeof recordsIn<'command'>>;

function countAt(commands: Commands, wanted: Commands[number]['stage']): number {
  return commands.reduce((sum, { stage, count }) => sum + (stage === wanted ? count : 0), 0);
}

function alikeDecisions(tally: Readonly<Tally>): Reason[] {
  const decided = recordsIn(tally, 'only-decision');
  const [first] = decided;
  if (first === undefined || tally['decisions-differ'] !== undefined) return [];
  if (decided.some(({ hash }) => hash !== first.hash)) return [];
  if (!decided.some(({ isRepeated, count }) => isRepeated || count >= ENOUGH_RUNS)) return [];
  const commands = recordsIn(tally, 'command');
  const taken =
    countAt(commands, 'submitted') - countAt(commands, 'refused') - countAt(commands, 'threw');
  return taken < 2 ? [] : [reason('decisions-all-alike', { value: printable(first.quote) })];
}

function throwingCommands(tally: Readonly<Tally>): Reason[] {
  const all = recordsIn(tally, 'command');
  const types = new Set(all.filter(({ stage }) => stage === 'threw').map(({ type }) => type));
  return [...types].flatMap((type) => {
    const commands = all.filter((one) => one.type === type);
    const tried = countAt(commands, 'submitted') - countAt(commands, 'refused');
    const threw = countAt(commands, 'threw');
    if (countAt(commands, 'returned') > 0 || tried - threw > MOST_OPEN_SHARE * tried) return [];
    const errors = commands
      .filter(({ stage }) => stage === 'threw')
      .slice(0, MOST_ERRORS)
      .map(({ error }) => `"${printable(error)}"`);
    return [reason('command-always-threw', { type, errors, commands: threw })];
  });
}
