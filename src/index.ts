import { checkLinearizabilityOfText } from './cli/portable/checkHistoryText.ts'
import { InputError } from './cli/portable/inputError.ts'
import { loadScenarioFromText } from './cli/portable/loadScenario.ts'
import { warnOfSkippedActions } from './cli/skippedActionWarnings.ts'
import { createTraceStepFormatter } from './cli/traceStep.ts'
import { Recorder } from './engine/record/recorder.ts'
import { simulate } from './engine/run/simulation.ts'
import type {
  HistoryJudgement,
  Operation,
  RecordedNode,
  RecordedRun,
  RunOptions,
  RunResult,
  Scalar,
  ScenarioWarning,
} from './libraryTypes.ts'
import { readScenario } from './protocols/readScenario.ts'
import { getLoadedProtocol } from './protocols/registry.ts'
import { findScenarioWarnings } from './protocols/scenarioWarnings.ts'

// The public API of the `clusterscope` package. See docs/library.md.

export type {
  HistoryJudgement,
  Operation,
  RecordedNode,
  RecordedRun,
  RunOptions,
  RunResult,
  Scalar,
  ScenarioWarning,
  TraceStep,
} from './libraryTypes.ts'

/**
 * Runs a scenario to its end.
 *
 * @param scenario the text of a scenario file, or the parsed object. If the scenario is invalid, the promise rejects
 * with an Error whose message has one line per validation error and whose `faults` field lists these errors.
 * @returns the object that `run FILE` prints.
 */
export async function run(scenario: string | object, { violations }: RunOptions = {}): Promise<RunResult> {
  const checked = await loadScenarioFromText(textOf(scenario), { printsWarnings: false })
  return simulate(getLoadedProtocol(checked.lab), checked, { violations, onSkippedActions: warnOfSkippedActions })
}

/** Runs a scenario and records every step. Takes the same arguments as `run`. */
export async function record(scenario: string | object, { violations }: RunOptions = {}): Promise<RecordedRun> {
  const checked = await loadScenarioFromText(textOf(scenario), { printsWarnings: false })
  const protocol = getLoadedProtocol(checked.lab)
  const toTraceStep = createTraceStepFormatter(protocol, checked, true)
  const recorder = new Recorder(protocol, checked)
  recorder.advance(Number.POSITIVE_INFINITY)
  warnOfSkippedActions(recorder.skippedActions())
  const { recording } = recorder
  return {
    steps: recording.steps.map((step) =>
      toTraceStep(
        step,
        step.sent.flatMap((id) => recording.message(id) ?? []),
      ),
    ),
    result: recorder.result({ violations }),
    nodesAfter(step) {
      const frame = recording.frame(step)
      return frame.addresses.map((node) => ({
        node,
        status: frame.status(node) as RecordedNode['status'],
        state: frame.state(node),
      }))
    },
  }
}

/** Lists the probable mistakes in a scenario without running it. Accepts and rejects the same scenarios as `run`. */
export async function warnings(scenario: string | object): Promise<readonly ScenarioWarning[]> {
  const source = textOf(scenario)
  const parsed = await readScenario(source)
  if (!parsed.ok) throw new InputError(parsed.faults)
  return findScenarioWarnings(parsed.scenario, source)
}

/**
 * Checks whether a history of register operations is linearizable.
 *
 * @param history operations in any order, or the text of a file that `linearizable FILE` reads.
 * @param options `initial` is the value of a key before its first put. The default is NIL.
 * @returns the object that `linearizable FILE` prints. Invalid input throws the same kind of Error that `run` rejects
 * with.
 */
export function linearizability(
  history: string | readonly Operation[],
  { initial = null }: { readonly initial?: Scalar | null } = {},
): HistoryJudgement {
  const text = typeof history === 'string' ? history : history.map((item) => JSON.stringify(item)).join('\n')
  return JSON.parse(checkLinearizabilityOfText(text, initial).json) as HistoryJudgement
}

const textOf = (scenario: string | object) =>
  typeof scenario === 'string' ? scenario : (JSON.stringify(scenario) ?? 'null')
