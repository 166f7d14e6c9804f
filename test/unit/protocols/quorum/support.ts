import { simulate } from '../../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { narratedQuorumProtocol } from '../../../../src/narration/quorum/protocol.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { type Document, read, recorded } from '../../../support/scenarios.ts'

/** The system of CS162 slide 4: four nodes, with K14 on N1, N3 and N4, and N = 3, W = 2, R = 2. */
export const SLIDE_4 = {
  nodes: ['N1', 'N2', 'N3', 'N4'],
  n: 3,
  w: 2,
  r: 2,
  placement: { K14: ['N1', 'N3', 'N4'] },
}

/** Creates a quorum scenario document for the system of slide 4. `config` overrides its settings. */
export function quorumDocument(
  actions: readonly Document[],
  { config, ...more }: { config?: Document; [field: string]: unknown } = {},
): Document {
  return {
    schema: 'clusterscope/1',
    lab: 'quorum',
    title: 'a test',
    config: { ...SLIDE_4, ...config },
    actions,
    ...more,
  }
}

export const quorumScenario = (...arguments_: Parameters<typeof quorumDocument>) => read(quorumDocument(...arguments_))

/** The fields of the quorum lab's result, named as in the file format. */
export interface QuorumResult {
  readonly replicas: Record<string, Record<string, { value: string; version: unknown } | null>>
  readonly hints: readonly { node: string; home: string; key: string; value: string }[]
  readonly operations: readonly {
    readonly do: 'put' | 'get'
    readonly client: string
    readonly key: string
    readonly value: string | null
    readonly siblings?: readonly string[]
    readonly outcome: 'fresh' | 'stale' | 'NIL' | 'stored' | 'refused' | 'unknown' | null
    readonly status: 'ok' | 'failed' | 'unavailable' | 'pending'
    readonly acks: readonly string[]
    readonly answers: readonly { readonly from: string; readonly value: string | null }[]
    readonly invoked_us: number
    readonly returned_us: number | null
  }[]
  readonly linearizable: {
    readonly verdict: boolean | null
    readonly witness: readonly {
      readonly do: string
      readonly value: string | null
      readonly invoked_us: number
      readonly returned_us: number | null
      readonly at_us?: number
    }[]
  }
}

export function quorumResult(scenario: Scenario) {
  const result = simulate(narratedQuorumProtocol, scenario)
  return { ...result, ...(result as unknown as QuorumResult) }
}

/** Returns the value that each replica of a key holds at the end of the run. `null` means NIL. */
export function replicaValues({ replicas }: Pick<QuorumResult, 'replicas'>, key: string) {
  return Object.fromEntries(Object.entries(replicas[key] ?? {}).map(([name, copy]) => [name, copy?.value ?? null]))
}

export const recordedQuorum = (scenario: Scenario) => recorded(narratedQuorumProtocol, scenario)

export const narrate = (step) => narrateStepAsText(step, narratedQuorumProtocol)

export const linesOf = ({ notes }): string[] => notes.flatMap(({ line }) => line ?? [])

/** Selects steps by their fields, by a listing line that they run, or by the kind of message that they receive. */
interface StepFilter {
  kind?: string
  node?: string
  from?: string
  line?: string
  message?: string
  milestone?: string
}

/** Throws if no step matches, so that an updated snapshot cannot hide that the step is gone. */
export function findSteps(scenario: Scenario, filter: StepFilter) {
  const { line, message, milestone, ...fields } = filter
  const steps = recordedQuorum(scenario).steps.filter(
    (step) =>
      Object.entries(fields).every(([field, value]) => step[field] === value) &&
      (line === undefined || linesOf(step).includes(line)) &&
      (message === undefined || (step.kind === 'message' && step.input.kind === message)) &&
      (milestone === undefined || step.milestone?.id === milestone),
  )
  if (steps.length === 0) throw new Error(`No step matches ${JSON.stringify(filter)}`)
  return steps
}

/** Returns the narration of the first matching step. */
export const narrationOf = (scenario: Scenario, filter: StepFilter): string => narrate(findSteps(scenario, filter)[0])

/** Returns the narration of every step as plain text. */
export const narrateAllSteps = (scenario: Scenario): string[] =>
  recordedQuorum(scenario).steps.map((step) => narrateStepAsText(step, narratedQuorumProtocol))

export const put = (value: string, more: Document = {}): Document => ({
  do: 'put',
  client: 'writer',
  key: 'K14',
  value,
  ...more,
})

export const get = (from?: readonly string[], more: Document = {}): Document => ({
  do: 'get',
  client: 'reader',
  key: 'K14',
  ...(from === undefined ? {} : { from }),
  ...more,
})
