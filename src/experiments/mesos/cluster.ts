import * as v from 'valibot'
import type { World } from '../../engine/kernel/world.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario } from '../../engine/scenario/scenario.ts'
import type { mesosActionSchema, mesosConfigSchema } from '../../protocols/mesos/config.ts'
import { mesosFormat } from '../../protocols/mesos/format.ts'
import { mesosProtocol } from '../../protocols/mesos/protocol.ts'
import type { MesosOperationDescription } from '../../protocols/mesos/result.ts'
import type { MesosState } from '../../protocols/mesos/state.ts'

/** The cluster settings that an experiment specifies. Omitted settings get the same defaults as in a scenario file. */
export type ClusterConfig = v.InferInput<typeof mesosConfigSchema>
export type ActionInput = v.InferInput<typeof mesosActionSchema>

/**
 * Builds a scenario that is validated only against the schema, because an experiment may have more tasks than the page
 * can show.
 */
export function clusterScenario(config: ClusterConfig, actions: readonly ActionInput[], seed: number): Scenario {
  const document = { schema: SCENARIO_SCHEMA_VERSION, lab: 'mesos', title: 'An experiment', seed, config, actions }
  return v.parse(mesosFormat.schema, document) as Scenario
}

export interface Attempt {
  readonly framework: string
  readonly task: string
  readonly agent: string
  readonly started_s: number
  /** Infinity if the task's agent was lost. */
  readonly ended_s: number
}

const SLICE = 500

/** Runs a scenario with `tasks` tasks to the end, and returns their attempts in the order in which they started. */
export async function attemptsOf(
  scenario: Scenario,
  tasks: number,
  rest: (share: number) => Promise<void>,
): Promise<readonly Attempt[]> {
  const run = new ScenarioRun(mesosProtocol, scenario)
  while (!run.toEnd(run.kernel.steps + SLICE)) await rest(Math.min(1, attempts(run.kernel).length / tasks))
  return attempts(run.kernel)
}

function attempts({ operations }: World<MesosState>): Attempt[] {
  return operations.flatMap(({ description, invoked_us, returned_us }) => {
    const told = description as MesosOperationDescription
    if (told.of !== 'task') return []
    const { framework, task, agent } = told
    const ended_s = returned_us === undefined ? Number.POSITIVE_INFINITY : returned_us / 1e6
    return [{ framework, task, agent, started_s: invoked_us / 1e6, ended_s }]
  })
}
