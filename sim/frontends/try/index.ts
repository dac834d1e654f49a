/** `schism try`: tests an existing service without a test or a rule. */
export { tryService } from './try-service.ts';
export type { Progress, Report } from './try-service.ts';
export { failedTexts } from './reached.ts';
