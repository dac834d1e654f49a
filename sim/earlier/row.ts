/** The form of a row in the table of earlier behaviours. */
import type { Catalogue, Edit, EarlierBehaviour, Scenario } from '../scenario/index.ts';
import type { StoredRun } from './stored-run.ts';

/** The scenario of a stored run, as it is written there. */
export interface Written {
  readonly scenario: Scenario;
  readonly catalogue: Catalogue;
}

export type MachineFlag = EarlierBehaviour | 'spares_servers';

export interface EarlierRow {
  readonly name: string;
  /** Whether the stored run had the behaviour. */
  isIn(stored: StoredRun, written: Written): boolean;
  /** Brings it back on the machines of programs. */
  readonly machine?: MachineFlag;
  /** Brings it back, if it is not one of a machine. */
  edits?(stored: StoredRun, written: Written): Edit[];
  /** It could fail a right program, so a failure that needs it no longer counts. */
  readonly isFlaw?: true;
  /** A test of whether the failure is still there leaves it out. */
  readonly onlyToReplay?: true;
}
