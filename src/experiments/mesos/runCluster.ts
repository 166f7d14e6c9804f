import * as v from 'valibot'
import { ScenarioRun } from '../../engine/run/run.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario } from '../../engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../narration/mesos/protocol.ts'
import { getMesosOperationsAbout } from '../../protocols/mesos/result.ts'
import type { MesosActionInput, mesosConfigSchema } from '../../protocols/mesos/scenario/config.ts'
import { mesosScenarioFormat } from '../../protocols/mesos/scenario/format.ts'
import type { MesosTaskPlacement } from '../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../protocols/mesos/world.ts'
import type { YieldToEventLoop } from '../experiment.ts'

/** The cluster settings that an experiment specifies. Omitted settings get the same defaults as in a scenario file. */
export type MesosConfigInput = v.InferInput<typeof mesosConfigSchema>

/**
 * Builds the scenario for an experiment. Only the schema is checked. The other scenario checks are skipped, because an
 * experiment may have more tasks than the page can show.
 */
export function createMesosExperimentScenario(
  config: MesosConfigInput,
  actions: readonly MesosActionInput[],
  seed: number,
): Scenario {
  const document = { schema: SCENARIO_SCHEMA_VERSION, lab: 'mesos', title: 'An experiment', seed, config, actions }
  return v.parse(mesosScenarioFormat.schema, document) as Scenario
}

export interface TimedTaskAttempt extends MesosTaskPlacement {
  readonly framework: string
  readonly started_s: number
  /** Infinity if the task's agent was lost. */
  readonly ended_s: number
}

const STEPS_PER_YIELD = 500

/** Runs a scenario with `tasks` tasks to the end, and returns their attempts in the order in which they started. */
export async function runAndCollectTaskAttempts(
  scenario: Scenario,
  tasks: number,
  yieldControl: YieldToEventLoop,
): Promise<readonly TimedTaskAttempt[]> {
  const run = new ScenarioRun(narratedMesosProtocol, scenario)
  while (!run.toEnd(run.kernel.steps + STEPS_PER_YIELD))
    await yieldControl(Math.min(1, collectAttempts(run.kernel).length / tasks))
  return collectAttempts(run.kernel)
}

function collectAttempts(world: MesosWorld): TimedTaskAttempt[] {
  return getMesosOperationsAbout(world, 'task').map(
    ({ description, invoked_us, returned_us = Number.POSITIVE_INFINITY }) => {
      const { framework, task, agent } = description
      return { framework, task, agent, started_s: invoked_us / 1e6, ended_s: returned_us / 1e6 }
    },
  )
}
