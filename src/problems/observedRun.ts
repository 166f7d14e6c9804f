import type { RunningWorld } from '../engine/kernel/world.ts'
import type { LabProtocol } from '../engine/run/protocol.ts'
import { ScenarioRun } from '../engine/run/run.ts'
import { attachEventTraceToRun } from '../engine/run/runTrace.ts'
import { type EventTraceOfRun, stableNamesOfSteps } from '../engine/run/stableNamesOfSteps.ts'
import { formatErrorSentences } from '../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../engine/scenario/parse.ts'
import { SCENARIO_SCHEMA_VERSION } from '../engine/scenario/scenario.ts'

/** A finished run, with the values that an `observe` function read after each step. */
interface ObservedRun<Observation> {
  readonly trace: EventTraceOfRun
  /** The value that `observe` returned after the last step. */
  readonly last: Observation
  /** The name of the last step, as the `at` field of a key step writes it. */
  readonly lastStep: string
  /** Returns the name of the first step after which the condition holds, as the `at` field of a key step writes it. */
  firstStepWhere(condition: (observation: Observation) => boolean): string
}

/** Returns the fields that start the scenario file of every problem: format version, lab, title and network. */
export function createProblemScenarioHeader(lab: string, title: string, latency_ms = 10): Record<string, unknown> {
  return { schema: SCENARIO_SCHEMA_VERSION, lab, title, network: { latency_ms } }
}

/** Validates a problem's scenario file. Throws if typed values have made it invalid. */
export function readProblemScenario<S, M, T, C>(protocol: LabProtocol<S, M, T, C>, document: object) {
  const parsed = validateScenario(document, { [protocol.lab]: protocol.format })
  if (!parsed.ok) throw new Error(formatErrorSentences(parsed.errors).join(' '))
  return parsed.scenario
}

/** Runs a problem's scenario. `observe` must copy the values that it returns, because the run changes the states. */
export function runScenarioAndObserveSteps<S, M, T, C, Observation>(
  protocol: LabProtocol<S, M, T, C>,
  document: Readonly<Record<string, unknown>>,
  observe: (world: RunningWorld<S>) => Observation,
): ObservedRun<Observation> {
  const run = new ScenarioRun(protocol, readProblemScenario(protocol, document))
  const trace = attachEventTraceToRun(run)
  const observations = [observe(run.kernel)]
  while (run.step()) observations.push(observe(run.kernel))
  const names = ['start', ...stableNamesOfSteps(trace)]
  return {
    trace,
    last: observations.at(-1) as Observation,
    lastStep: names.at(-1) as string,
    firstStepWhere(condition) {
      const name = names[observations.findIndex(condition)]
      if (name === undefined) throw new Error("No step of the problem's run meets the condition.")
      return name
    },
  }
}

/** Runs a problem's scenario. Returns what `observe` read at the start and after each step, with the step's name. */
export function listObservedSteps<S, M, T, C, Observation extends object>(
  protocol: LabProtocol<S, M, T, C>,
  document: Readonly<Record<string, unknown>>,
  observe: (world: RunningWorld<S>) => Observation,
): (Observation & { readonly at: string })[] {
  const all: Observation[] = []
  const run = runScenarioAndObserveSteps(protocol, document, (world) => all.push(observe(world)))
  return all.map((observation, step) => ({ ...observation, at: run.firstStepWhere((count) => count > step) }))
}
