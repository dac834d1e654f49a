/** The flags of `schism trace`. */
import type { TrustOptions } from '../terminal/index.ts';

export interface ExportFlags extends TrustOptions {
  readonly format: (typeof formats)[number];
  readonly out?: string;
}

export interface RefreshFlags extends TrustOptions {
  readonly dryRun?: true;
}

export const formats = ['text', 'jsonl', 'mermaid', 'shiviz', 'vitest', 'msgpack'] as const;
