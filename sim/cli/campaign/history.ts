/** Looks up campaigns in a store, and chooses the earlier ones to compare with. */
import { spawnSync } from 'node:child_process';
import { join, relative, sep } from 'node:path';
import { campaignsIn, summaryOf } from '../../frontends/campaign/index.ts';
import type { Baseline, Campaign, Manifest, Summary } from '../../frontends/campaign/index.ts';
import { UsageError, type Session } from '../terminal/index.ts';
import type { CampaignFlags } from './flags.ts';

export const storeOf = ({ store }: CampaignFlags): string => store ?? 'out/campaigns';

export class History {
  readonly store: string;
  /** Oldest first. */
  readonly all: readonly Campaign[];
  private readonly call: string;
  private readonly summaries = new Map<Campaign, Summary>();

  constructor(store: string, { io, call }: Session) {
    this.store = store;
    this.call = call;
    this.all = campaignsIn(store, (what) => io.note(`${what}\n`));
  }

  /** The campaign with this id, or the latest one. */
  named(id?: string): Campaign {
    const found = this.all.findLast(({ manifest }) => manifest.id === (id ?? manifest.id));
    if (found !== undefined) return found;
    const advice =
      this.all.length === 0 ? 'start <scenarios> starts one' : 'list shows all campaigns';
    const what = id === undefined ? 'campaign' : `campaign "${id}"`;
    throw new UsageError(`there is no ${what} in ${this.store}; ${this.call} campaign ${advice}`);
  }

  /** Cached, so that each journal is read once. */
  summaryOf(campaign: Campaign): Summary {
    const summary = this.summaries.get(campaign) ?? summaryOf(campaign);
    this.summaries.set(campaign, summary);
    return summary;
  }

  /**
   * The campaigns named by `since`. By default: the last complete earlier campaign and its
   * successors.
   */
  baseline(own: Manifest, since: string | undefined): Baseline {
    const itself = [own.id, ...(own.merged?.ids ?? [])];
    const others = this.all.filter(({ manifest }) => !itself.includes(manifest.id));
    const isEarlier = ({ manifest: { started, shard } }: Campaign) =>
      started < own.started && (shard === null || shard.index === own.shard?.index);
    const candidates = since === undefined ? others.filter(isEarlier) : this.of(since, others);
    return new Map(
      own.targets.map(({ file }) => {
        const had = candidates.filter(({ manifest }) =>
          manifest.targets.some((one) => one.file === file),
        );
        const last = had.findLastIndex((one) => {
          const { isCutShort, scenarios } = this.summaryOf(one);
          return !isCutShort && scenarios.get(file)?.runs !== 0;
        });
        const meant = since === undefined ? had.slice(Math.max(0, last)) : had;
        return [file, meant.map((one) => this.summaryOf(one))];
      }),
    );
  }

  /** Campaigns with uncommitted changes represent their commit only if it has no clean one. */
  private of(since: string, others: readonly Campaign[]): readonly Campaign[] {
    // A shallow clone lacks old commits, but the store still has their hashes.
    const hash = git('rev-parse', '--verify', '--end-of-options', `${since}^{commit}`) ?? since;
    const found = others.filter(
      ({ manifest: { id, commit } }) =>
        id === since || (hash.length >= 4 && commit?.hash.startsWith(hash)),
    );
    const clean = found.filter(({ manifest }) => manifest.commit?.isClean);
    if (found.length > 0) return clean.length > 0 ? clean : found;
    throw new UsageError(
      `--since: ${this.store} has no other campaign of "${since}"; ` +
        `${this.call} campaign list shows ids and commits`,
    );
  }
}

/** Null outside a Git repository. */
export function presentCommit(): Manifest['commit'] {
  const hash = git('rev-parse', '--verify', 'HEAD');
  if (hash === null) return null;
  return { hash, isClean: git('status', '--porcelain', '--untracked-files=no') === '' };
}

/** The path relative to the repository root, as code hosts expect it. */
export function pathInRepository(file: string): string {
  const fromHere = relative('.', file);
  return join(git('rev-parse', '--show-prefix') ?? '', fromHere).replaceAll(sep, '/');
}

function git(...args: string[]): string | null {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : null;
}
