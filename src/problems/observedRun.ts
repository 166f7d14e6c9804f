import type { RunningWorld } from '../engine/kernel/world.ts'
import type { LabProtocol } from '../engine/run/protocol.ts'
import { ScenarioRun } from '../engine/run/run.ts'
import { attachEventTraceToRun } from '../engine/run/runTrace.ts'
import { stableNamesOfSteps } from '../engine/run/stableNamesOfSteps.ts'
import { formatErrorLines } from '../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../engine/scenario/parse.ts'
import { SCENARIO_SCHEMA_VERSION } from '../engine/scenario/scenario.ts'

/** A finished run, with the values that an `observe` function read after each step. */
interface ObservedRun<Observation> {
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

/** Runs a problem's scenario. `observe` must copy the values that it returns, because the run changes the states. */
export function runScenarioAndObserveSteps<S, M, T, C, Observation>(
  protocol: LabProtocol<S, M, T, C>,
  document: Readonly<Record<string, unknown>>,
  observe: (world: RunningWorld<S>) => Observation,
): ObservedRun<Observation> {
  const parsed = validateScenario(document, { [protocol.lab]: protocol.format })
  if (!parsed.ok) throw new Error(`The problem's scenario is invalid: ${formatErrorLines(parsed.errors).join('; ')}`)
  const run = new ScenarioRun(protocol, parsed.scenario)
  const trace = attachEventTraceToRun(run)
  const observations = [observe(run.kernel)]
  while (run.step()) observations.push(observe(run.kernel))
  const names = ['start', ...stableNamesOfSteps(trace)]
  return {
    last: observations.at(-1) as Observation,
    lastStep: names.at(-1) as string,
    firstStepWhere(condition) {
      const name = names[observations.findIndex(condition)]
      if (name === undefined) throw new Error("No step of the problem's run meets the condition.")
      return name
    },
  }
}
