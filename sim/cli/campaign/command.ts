/** Dispatches the `schism campaign` subcommands, and implements those that do not search. */
import {
  CampaignError,
  createCampaign,
  learnOlderSecrets,
  mergedEntries,
  Review,
} from '../../frontends/campaign/index.ts';
import { mergedManifest, summaryOf, type Campaign } from '../../frontends/campaign/index.ts';
import { codeOf, ExitCode, makeFolder, UsageError, writingProblem } from '../terminal/index.ts';
import type { Session } from '../terminal/index.ts';
import { InputError } from '../input/index.ts';
import { checkOutputs, conclude, printHead, printReview } from './conclude.ts';
import { printLine, reviewJson } from './formats.ts';
import { History, storeOf } from './history.ts';
import type { CampaignFlags, Run } from './flags.ts';
import { resume, start, work } from './running.ts';
import { headText, runsText, tallyText } from './text.ts';

export type CommandName = keyof typeof commands;

const status: Run = ([id], flags, session) => {
  const history = new History(storeOf(flags), session);
  const review = reviewOf(history.named(id), history, flags, session);
  printHead(review.summary.manifest, flags, session);
  printReview(review, null, flags, session);
  return ExitCode.ok;
};

const list: Run = (_none, flags, session) => {
  const { io, paint } = session;
  const history = new History(storeOf(flags), session);
  if (history.all.length === 0) io.note(`there is no campaign in ${history.store}\n`);
  for (const campaign of history.all) {
    const review = reviewOf(campaign, history, flags, session);
    const { manifest, total, damage } = review.summary;
    const state = damage.length > 0 ? `${review.state}, damaged` : review.state;
    const facts = [state, runsText(total.runs, manifest), tallyText(review)];
    // JSON form: A `result` line of `campaign list`
    if (flags.json === true) printLine('result', reviewJson(review), session);
    else io.print(`${paint.bold(headText(manifest))}\n  ${facts.join(' · ')}\n`);
  }
  return ExitCode.ok;
};

const report: Run = async ([id], flags, session) => {
  const history = new History(storeOf(flags), session);
  const campaign = history.named(id);
  await learnOlderSecrets(campaign);
  const review = reviewOf(campaign, history, flags, session);
  checkOutputs(flags, campaign.manifest);
  printHead(campaign.manifest, flags, session);
  return conclude(review, flags, session);
};

const merge: Run = async (folders, flags, session) => {
  const sources = folders.map((folder) => new History(folder, session));
  const empty = sources.filter(({ all }) => all.length === 0);
  const problems = empty.map(({ store }) => `there is no campaign in ${store}`);
  const [first, ...others] = sources.flatMap(({ all }) => all);
  if (first === undefined || problems.length > 0) throw new InputError([], problems);
  for (const campaign of [first, ...others]) await learnOlderSecrets(campaign);
  const manifest = mergedManifest(first, others);
  const history = new History(storeOf(flags), session);
  const baseline = history.baseline(manifest, flags.since);
  checkOutputs(flags, manifest);
  makeFolder(history.store);
  const entries = mergedEntries([first, ...others], (what) => session.io.note(`${what}\n`));
  const merged = createCampaign(history.store, manifest, entries);
  printHead(manifest, flags, session);
  const review = new Review(merged.folder, summaryOf(merged), baseline, session);
  review.takeUsersWork([first, ...others].map(({ folder }) => folder));
  return conclude(review, flags, session);
};

const commands = { start, resume, work, status, list, report, merge };

export async function campaignCommand(
  name: CommandName,
  ...[args, flags, session]: Parameters<Run>
): Promise<ExitCode> {
  try {
    return await commands[name](args, flags, session);
  } catch (error) {
    if (error instanceof CampaignError) throw new UsageError(error.message);
    const { syscall, path = storeOf(flags) } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    throw new UsageError(writingProblem(path, codeOf(error)).replace('write', 'use'));
  }
}

function reviewOf(campaign: Campaign, history: History, flags: CampaignFlags, session: Session) {
  const baseline = history.baseline(campaign.manifest, flags.since);
  return new Review(campaign.folder, history.summaryOf(campaign), baseline, session);
}
