import { isRoutineStep } from '../../../../src/engine/record/step.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import type { Resources } from '../../../../src/protocols/mesos/resources.ts'
import { FIRST_MESOS_MASTER_NAME, type MesosMasterState } from '../../../../src/protocols/mesos/state.ts'
import { type Document, read, recorded } from '../../../support/scenarios.ts'

/** The agents of CS162 slides 58 and 60. */
export const LECTURE_AGENTS = [
  { name: 'S1', cpus: 8, mem_gb: 8 },
  { name: 'S2', cpus: 8, mem_gb: 16 },
  { name: 'S3', cpus: 16, mem_gb: 16 },
]

/** Returns a Mesos scenario document with the lecture's agents. `config` overrides these settings. */
export function mesosDocument(config: Document, actions: readonly Document[] = [], more: Document = {}): Document {
  return {
    schema: 'clusterscope/1',
    lab: 'mesos',
    title: 'a test',
    config: { agents: LECTURE_AGENTS, frameworks: [], ...config },
    actions,
    ...more,
  }
}

export const mesosScenario = (...document: Parameters<typeof mesosDocument>): Scenario =>
  read(mesosDocument(...document))

/** <CPU, memory>, as written on the slides. */
export type Pair = readonly [cpus: number, mem_gb: number]
export const pair = ({ cpus, mem_gb }: Resources): Pair => [cpus, mem_gb]

interface Result {
  readonly offers: readonly {
    readonly time_us: number
    readonly framework: string
    readonly resources: Readonly<Record<string, Resources>>
    readonly outcome: string
  }[]
  readonly tasks: readonly {
    readonly framework: string
    readonly task: string
    readonly job: string | null
    readonly agent: string | null
    readonly state: string
    readonly started_us: number | null
    readonly ended_us: number | null
    readonly local: boolean | null
  }[]
  readonly agents: readonly {
    readonly name: string
    readonly total: Resources
    readonly allocated: Resources
    readonly offered: Resources
    readonly free: Resources
    readonly state: string
    readonly executors: readonly string[]
  }[]
  readonly shares: Readonly<Record<string, { readonly dominant: number; readonly resource: string }>>
  readonly utilization: Resources
}

/** Runs a scenario and returns its result, with compact summaries for assertions. */
export function run(scenario: Scenario) {
  const result = simulate(narratedMesosProtocol, scenario)
  const lab = result as unknown as Result
  return {
    ...result,
    ...lab,
    /** Each offer as [framework, resources by agent, outcome]. */
    offered: lab.offers.map(({ framework, resources, outcome }) => [
      framework,
      Object.fromEntries(Object.entries(resources).map(([agent, part]) => [agent, pair(part)])),
      outcome,
    ]),
    /** Each task as [framework, task, agent, state]. */
    placed: lab.tasks.map(({ framework, task, agent, state }) => [framework, task, agent, state]),
    /** The free resources, by agent. */
    free: Object.fromEntries(lab.agents.map(({ name, free }) => [name, pair(free)])),
  }
}

/** Returns every message of a run with its sender and receiver, except the kinds in `without`. */
export function messagesOf(scenario: Scenario, without: readonly string[] = []) {
  return recorded(narratedMesosProtocol, scenario).messages.filter(({ message }) => !without.includes(message.kind))
}

export const nonRoutineSteps = (scenario: Scenario) =>
  recorded(narratedMesosProtocol, scenario).steps.filter((step) => !isRoutineStep(step))

export const narrationOf = (step): string => narrateStepAsText(step, narratedMesosProtocol as never)

/** The first step that satisfies `matches`, with its narration and the master's state after it. */
export function findStep(scenario: Scenario, matches: (step) => boolean) {
  const recording = recorded(narratedMesosProtocol, scenario)
  const step = recording.steps.find(matches)
  if (step === undefined) throw new Error(`No step satisfies ${String(matches)}`)
  const master = recording.frame(step.index).state(FIRST_MESOS_MASTER_NAME) as MesosMasterState
  return { step, narration: narrationOf(step), master }
}

export const hasMilestone = (id: string) => (step) => step.milestone?.id === id

/** Matches the arrival of a message of this kind. */
export const receives =
  (kind: string, { from, to }: { from?: string; to?: string } = {}) =>
  (step) =>
    step.kind === 'message' &&
    step.input.kind === kind &&
    step.from === (from ?? step.from) &&
    step.node === (to ?? step.node)
