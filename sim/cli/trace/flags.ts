/** The flags of `schism trace`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface ExportFlags extends GlobalOptions {
  readonly format: (typeof formats)[number];
  readonly out?: string;
}

export interface RefreshFlags extends GlobalOptions {
  readonly dryRun?: true;
}

export const formats = ['text', 'jsonl', 'mermaid', 'shiviz', 'vitest'] as const;
