import type { RunningWorld } from '../engine/kernel/world.ts'
import { eventNames } from '../engine/run/eventNames.ts'
import type { LabProtocol } from '../engine/run/protocol.ts'
import { ScenarioRun } from '../engine/run/run.ts'
import { attachEventTraceToRun } from '../engine/run/runTrace.ts'
import { validateScenario } from '../engine/scenario/parse.ts'
import { formatErrorLines } from '../engine/scenario/validationError.ts'

/** A finished run, of which some values were observed after every step. */
export interface ObservedRun<Observation> {
  /** The observation after the last step. */
  readonly last: Observation
  /** The last step, in the form of a key step's `at`. */
  readonly lastStep: string
  /** Returns the first step after which the condition holds, in the form of a key step's `at`. */
  firstStepWhere(condition: (observation: Observation) => boolean): string
}

/** Runs a problem's scenario. `observe` must copy the values that it returns, because the run changes the states. */
export function runAndObserve<S, M, T, C, Observation>(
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
  const names = ['start', ...eventNames(trace)]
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
