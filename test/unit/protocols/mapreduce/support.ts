import type { Recording } from '../../../../src/engine/record/recording.ts'
import type { Step } from '../../../../src/engine/record/step.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { validateScenario } from '../../../../src/engine/scenario/parse.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { narratedMapReduceProtocol } from '../../../../src/narration/mapreduce/protocol.ts'
import { scenarioFormats } from '../../../../src/narration/registry.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import type { MapReduceMessage } from '../../../../src/protocols/mapreduce/messages.ts'
import type {
  MapReduceMasterState,
  MapReduceState,
  MapReduceWorkerState,
} from '../../../../src/protocols/mapreduce/state.ts'
import { type Document, publicScenario, read, recorded } from '../../../support/scenarios.ts'

/**
 * Returns a valid MapReduce scenario document for a small cluster with a short text. `config` overrides these settings.
 */
export function jobDocument(config: Document = {}, actions: readonly Document[] = [], more: Document = {}): Document {
  return {
    schema: 'clusterscope/1',
    lab: 'mapreduce',
    title: 'a test',
    config: { input: { text: 'to be or not to be\n' }, workers: 3, ...config },
    actions: [{ do: 'submit' }, ...actions],
    ...more,
  }
}

/** Returns a scenario whose first action submits its job. */
export const job = (...arguments_: Parameters<typeof jobDocument>): Scenario => read(jobDocument(...arguments_))

/** Returns a built-in scenario, with the text files that it refers to. */
export const publicJob = (name: string): Scenario => publicScenario(`mapreduce-${name}`)

/** The fields of the MapReduce lab's result. */
export interface JobResult {
  readonly status: string
  readonly why: string | null
  readonly output: readonly {
    readonly reducer: number
    readonly pairs: readonly (readonly [string, number])[]
  }[]
  readonly grouped: Readonly<Record<string, readonly number[]>>
  readonly counters: Readonly<Record<string, number>>
  readonly attempts: readonly {
    readonly task: string
    readonly attempt: number
    readonly node: string
    readonly state: string
    readonly started_us: number
    readonly ended_us: number | null
    readonly locality: string | null
    readonly backup: boolean
  }[]
  readonly blocks: readonly {
    readonly file: string
    readonly index: number
    readonly bytes: number
    readonly replicas: readonly string[]
  }[]
  readonly reads: readonly { readonly file: string; readonly text?: string; readonly why?: string }[]
  readonly writes: readonly { readonly outcome: string; readonly stored_bytes: number }[]
  readonly appends: readonly { readonly block?: string; readonly offset?: number; readonly why?: string }[]
  readonly rebalances: readonly {
    readonly rounds: number
    readonly why: string
    readonly moves: readonly { readonly block: string; readonly from: string; readonly to: string }[]
  }[]
  readonly makespan_us: number | null
}

export function resultOf(scenario: Scenario) {
  const result = simulate(narratedMapReduceProtocol, scenario)
  return { ...result, ...(result as unknown as JobResult) }
}

/** Returns all output pairs, sorted by key. */
export const outputPairs = ({ output }: JobResult) =>
  output.flatMap(({ pairs }) => pairs).sort((a, b) => (a[0] < b[0] ? -1 : 1))

export const record = (scenario: Scenario): Recording<MapReduceState> => recorded(narratedMapReduceProtocol, scenario)

type JobStep = Step<MapReduceState>

/** The first step that satisfies `matches`. */
export function stepWhere(recording: Recording<MapReduceState>, matches: (step: JobStep) => boolean): JobStep {
  const found = recording.steps.find(matches)
  if (found === undefined) throw new Error(`No step satisfies ${String(matches)}`)
  return found
}

/** The first step that runs a line of the listing and satisfies `matches`. */
export const stepOnLine = (
  recording: Recording<MapReduceState>,
  line: string,
  matches: (step: JobStep) => boolean = () => true,
) => stepWhere(recording, (step) => step.notes.some((note) => note.line === line) && matches(step))

/** The first step that handles a message or timer of this kind, at `node` if one is given. */
export const stepHandling = (recording: Recording<MapReduceState>, kind: string, node?: string) =>
  stepWhere(recording, (step) => Object(step.input).kind === kind && (node === undefined || step.node === node))

export const milestoneStep = (recording: Recording<MapReduceState>, id: string) =>
  stepWhere(recording, ({ milestone }) => milestone?.id === id)

/** Returns the time in milliseconds at which a line of the listing first runs. */
export const timeOfLine = (scenario: Scenario, line: string) => stepOnLine(record(scenario), line).time_us / 1000

export const narrationOf = (step: JobStep) => narrateStepAsText(step, narratedMapReduceProtocol)

/** The state of a node at the end of a run. */
export function finalState(scenario: Scenario, node: string) {
  const run = new ScenarioRun(narratedMapReduceProtocol, scenario)
  run.toEnd()
  return run.kernel.state(node)
}

/** Returns the reason for the job's failure, as reported to the client. */
export const failureOf = (scenario: Scenario) => finalState(scenario, 'client').why

/** Returns the paths of a document's validation errors. */
export function errorPaths(document: Document): string[] {
  const result = validateScenario(document, scenarioFormats)
  return result.ok ? [] : result.errors.map(({ path }) => path)
}

/** The messages of a recording, each with its receiver and sender. */
export const messagesOf = (recording: Recording<MapReduceState>) =>
  recording.messages.map(({ from, to, message, sentStep }) => ({
    from,
    to,
    sentStep,
    message: message as MapReduceMessage,
  }))

export function masterAt(recording: Recording<MapReduceState>, cursor: number): MapReduceMasterState {
  return recording.frame(cursor).state('master') as MapReduceMasterState
}

export function workerAt(recording: Recording<MapReduceState>, cursor: number, name: string): MapReduceWorkerState {
  return recording.frame(cursor).state(name) as MapReduceWorkerState
}
