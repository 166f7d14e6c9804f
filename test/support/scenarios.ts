import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Address } from '../../src/engine/kernel/role.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import type { Recording } from '../../src/engine/record/recording.ts'
import type { Protocol } from '../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { formatErrorLines } from '../../src/engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../src/engine/scenario/parse.ts'
import { type Scenario, withScenarioFiles } from '../../src/engine/scenario/scenario.ts'
import { narratedChordProtocol } from '../../src/narration/chord/protocol.ts'
import { getLoadedProtocol, scenarioFormats } from '../../src/narration/registry.ts'
import type { ChordState } from '../../src/protocols/chord/messages.ts'
import { loadMapReduceSandbox } from '../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { parseScenario } from './parseScenario.ts'

// Some scenarios define their own functions, so load the interpreter first, as the page does.
await loadMapReduceSandbox()

/** The ring of CS162 slides 10 to 28: m = 6. */
export const LECTURE_NODES = [4, 8, 15, 20, 32, 35, 44, 58] as const

const scenarios = new URL('../../public/scenarios/', import.meta.url)

/** A scenario document as a lecturer would write it. Tests omit the fields that have defaults. */
export type Document = Record<string, unknown>

/** Builds a Chord document with the lecture's ring. `config` is merged into the ring's configuration. */
export function chordDocument(
  actions: readonly Document[],
  { config, ...more }: { config?: Document; [field: string]: unknown } = {},
): Document {
  return {
    schema: 'clusterscope/1',
    lab: 'chord',
    title: 'a test',
    config: { bits: 6, nodes: [...LECTURE_NODES], ...config },
    actions,
    ...more,
  }
}

/** Parses a document into a scenario. Throws if the document is invalid. */
export function read(document: Document): Scenario {
  const result = validateScenario(document, scenarioFormats)
  if (!result.ok) throw new Error(`The scenario is refused:\n${formatErrorLines(result.errors).join('\n')}`)
  return result.scenario
}

/** Builds a Chord scenario with the lecture's ring. */
export function chordScenario(...arguments_: Parameters<typeof chordDocument>): Scenario {
  return read(chordDocument(...arguments_))
}

/** The names of the built-in scenarios, without `.json`. */
export const publicScenarioNames: readonly string[] = readdirSync(scenarios)
  .filter((file) => file.endsWith('.json'))
  .map((file) => file.replace(/\.json$/, ''))
  .sort()

/** The built-in scenarios that are short enough to check step by step. */
export const shortScenarioNames = publicScenarioNames.filter((name) => name !== 'mesos-200-agents')

export function publicFile(name: string): string {
  return fileURLToPath(new URL(`${name}.json`, scenarios))
}

export function publicText(name: string): string {
  return readFileSync(publicFile(name), 'utf8')
}

// Many sweeps read and record every built-in scenario. The test files of a worker share the results, so no test may
// modify a built-in scenario or its recording.
const scenariosByName = new Map<string, Scenario>()
const builtInRecorders = new Map<Scenario, Recorder<unknown, unknown, unknown, unknown> | undefined>()

export function publicScenario(name: string): Scenario {
  if (!scenariosByName.has(name)) {
    const result = parseScenario(publicText(name), scenarioFormats)
    if (!result.ok) throw new Error(`${name} is refused:\n${formatErrorLines(result.errors).join('\n')}`)
    const scenario = withPublicFiles(result.scenario)
    scenariosByName.set(name, scenario)
    builtInRecorders.set(scenario, undefined)
  }
  return scenariosByName.get(name)
}

/** Adds the contents of the public files that a scenario refers to. */
export function withPublicFiles(scenario: Scenario): Scenario {
  const names = scenarioFormats[scenario.lab]?.files?.(scenario) ?? []
  if (names.length === 0) return scenario
  const texts = names.map((name) => [name, readFileSync(new URL(`../${name}`, scenarios), 'utf8')] as const)
  return withScenarioFiles(scenario, Object.fromEntries(texts))
}

/** Returns the validation errors of a document, one line each. Empty if the document is valid. */
export function validationErrors(document: unknown): string[] {
  const text = typeof document === 'string' ? document : JSON.stringify(document)
  const result = parseScenario(text, scenarioFormats)
  return result.ok ? [] : formatErrorLines(result.errors)
}

/** Returns a recorder that has reached the end of the scenario. A built-in scenario is recorded only once. */
export function finishedRecorder(protocol, scenario: Scenario) {
  const isShared = builtInRecorders.has(scenario) && protocol === getLoadedProtocol(scenario.lab)
  const recorder = (isShared && builtInRecorders.get(scenario)) || new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  if (isShared) builtInRecorders.set(scenario, recorder)
  return recorder
}

/** Records a scenario to its end. */
export function recorded<S, M, T, C>(protocol: Protocol<S, M, T, C>, scenario: Scenario): Recording<S> {
  return finishedRecorder(protocol, scenario).recording
}

export const recordedChord = (scenario: Scenario) => recorded(narratedChordProtocol, scenario)

/** Runs a Chord scenario without recording, to its end or for `steps` steps. */
export function chordRun(scenario: Scenario, steps = Number.POSITIVE_INFINITY) {
  const run = new ScenarioRun(narratedChordProtocol, scenario)
  run.toEnd(steps)
  return run
}

/** The Chord-specific fields of a result. */
export interface ChordResult {
  readonly nodes: readonly (ChordState & { readonly id: number; readonly alive: boolean })[]
  readonly operations: readonly {
    readonly do: string
    readonly key: number
    readonly from: number
    readonly owner: number | null
    readonly path: readonly number[]
    readonly hops: number | null
    readonly value: string | null
    readonly ok: boolean
  }[]
}

export function chordResult(scenario: Scenario) {
  const result = simulate(narratedChordProtocol, scenario)
  const { nodes, operations } = result as unknown as ChordResult
  const node = (id: number) => {
    const found = nodes.find((node) => node.id === id)
    if (found === undefined) throw new Error(`The result has no node ${id}`)
    return found
  }
  return { ...result, nodes, operations, node }
}

/** Returns a node's successor and predecessor. */
export function pointers(
  state: (address: Address) => ChordState | undefined,
  id: number,
): { succ: number | null; pred: number | null } | undefined {
  const found = state(id)
  return found && { succ: found.successor, pred: found.predecessor }
}
