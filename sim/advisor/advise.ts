/** Turns the user's requirements (a context) into a recommendation. */
import { availabilityReasons } from './availability.ts';
import { choose } from './choose.ts';
import { configure, type Configuration } from './configure.ts';
import type { Context } from './context.ts';
import { failureScenarios } from './failure-scenarios.ts';
import { participantsOf, type Participants } from './groups.ts';
import type { Rationale } from './reason.ts';
import { recommendable, type ProtocolName } from './protocols.ts';
import { manyVoters, spareNodes } from './quorums.ts';
import { situationOf, type Situation } from './situation.ts';
import type { FailureScenario } from './trial.ts';

/** The result of `advise`. `outputOf` turns it into JSON. */
export interface Advice {
  readonly situation: Situation;
  /** The situation, restricted to the nodes that take part in the protocol. */
  readonly participants: Participants;
  readonly protocol: ProtocolName;
  readonly configuration: Configuration;
  readonly failures: readonly FailureScenario[];
  readonly rationale: readonly Rationale[];
}

/** The output of `advise --json`. */
export interface AdviceOutput {
  readonly protocol: {
    readonly name: string;
    readonly description: string;
    readonly correctness_guarantee: string;
  };
  readonly configuration: Configuration;
  readonly failure_scenarios: readonly {
    readonly scenario: string;
    readonly behavior: string;
    readonly recovery: string;
  }[];
  readonly rationale: readonly Rationale[];
}

/** Recommends a protocol and a configuration, with failure scenarios and reasons. Pure. */
export function advise(context: Context): Advice {
  const { situation, reasons } = situationOf(context);
  return adviceFor(situation, reasons);
}

/** `reasons` explains the defaults that were filled in to get `situation`. */
function adviceFor(situation: Situation, reasons: readonly Rationale[] = []): Advice {
  const chosen = choose(situation);
  const { protocol } = chosen;
  const participants = participantsOf(protocol, situation);
  const configured = configure(protocol, participants);
  const { configuration } = configured;
  return {
    situation,
    participants,
    protocol,
    configuration,
    failures: failureScenarios(protocol, participants, configuration),
    rationale: [
      ...reasons,
      ...chosen.reasons,
      ...availabilityReasons(protocol, participants, configuration),
      ...spareNodes(situation, participants),
      ...configured.reasons,
      ...manyVoters(protocol, participants),
    ],
  };
}

/** The advice as `schism advise --json` prints it. */
export function outputOf({ protocol, configuration, failures, rationale }: Advice): AdviceOutput {
  const { description, guarantee } = recommendable[protocol];
  return {
    protocol: { name: protocol, description, correctness_guarantee: guarantee },
    configuration,
    failure_scenarios: failures.map(({ scenario, behavior, recovery }) => ({
      scenario,
      behavior,
      recovery,
    })),
    rationale,
  };
}
