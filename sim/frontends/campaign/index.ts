/** Campaigns: resumable searches of many scenarios, on one machine or many. */
export type { Backend, Listener, OpenBackend } from './backend.ts';
export { checkCode, engineCode, scenarioCode } from './code.ts';
export type { Finding } from './findings.ts';
export { LocalBackend } from './local-backend.ts';
export { mergedEntries, mergedManifest } from './merge.ts';
export type { PoolOptions, WorkerReply } from './pool.ts';
export { QueueBackend } from './queue-backend.ts';
export { serve } from './queue-worker.ts';
export { CampaignError } from './records.ts';
export type { Entry, Job, JobResult, Manifest, Target } from './records.ts';
export { connect, type Server } from './redis.ts';
export { Coordinator } from './coordinator.ts';
export { perform } from './perform.ts';
export { lostText, Review } from './review.ts';
export type { Baseline, Reviewed } from './review.ts';
export { targetOf, yamlIn } from './targets.ts';
export { campaignsIn, createCampaign, freshIdentity, summaryOf, type Campaign } from './store.ts';
export { Summary, type Coverage, type Point, type Tally } from './summary.ts';
