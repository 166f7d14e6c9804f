import { Recorder } from '../engine/record/recorder.ts'
import { simulate } from '../engine/run/simulation.ts'
import { readScenario } from '../protocols/readScenario.ts'
import { protocolOf } from '../protocols/registry.ts'
import { scenarioWarnings } from '../protocols/scenarioWarnings.ts'
import { InputError, scenarioFrom } from './input.ts'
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
import { judge } from './linearizable.ts'
import { warnOfSkippedActions } from './skippedActionWarnings.ts'
import { stepTeller } from './traceStep.ts'

// What `import … from 'clusterscope'` gives. docs/library.md describes it.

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
 * @param scenario the text of a scenario file, or the object that it holds. A bad one rejects with an Error that
 * has a line for each fault, and a list of them as `faults`.
 * @returns the object that `run FILE` prints.
 */
export async function run(scenario: string | object, { violations }: RunOptions = {}): Promise<RunResult> {
  const checked = await scenarioFrom(textOf(scenario), { printsWarnings: false })
  return simulate(protocolOf(checked.lab), checked, { violations, onSkippedActions: warnOfSkippedActions })
}

/** Runs a scenario, given as to `run`, and remembers every step. */
export async function record(scenario: string | object, { violations }: RunOptions = {}): Promise<RecordedRun> {
  const checked = await scenarioFrom(textOf(scenario), { printsWarnings: false })
  const protocol = protocolOf(checked.lab)
  const tell = stepTeller(protocol, checked, true)
  const recorder = new Recorder(protocol, checked)
  recorder.advance(Number.POSITIVE_INFINITY)
  warnOfSkippedActions(recorder.skippedActions())
  const { recording } = recorder
  return {
    steps: recording.steps.map((step) =>
      tell(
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

/** Lists the probable mistakes in a scenario, given as to `run`, without running it. Rejects as `run` does. */
export async function warnings(scenario: string | object): Promise<readonly ScenarioWarning[]> {
  const source = textOf(scenario)
  const parsed = await readScenario(source)
  if (!parsed.ok) throw new InputError(parsed.faults)
  return scenarioWarnings(parsed.scenario, source)
}

/**
 * Judges whether a history of registers is linearizable.
 *
 * @param history operations in any order, or the text of a file that `linearizable FILE` reads.
 * @param options `initial`: what a key holds before its first put; else NIL.
 * @returns the object that `linearizable FILE` prints. Throws as `run` rejects.
 */
export function linearizability(
  history: string | readonly Operation[],
  { initial = null }: { readonly initial?: Scalar | null } = {},
): HistoryJudgement {
  const text = typeof history === 'string' ? history : history.map((one) => JSON.stringify(one)).join('\n')
  return JSON.parse(judge(text, initial).json) as HistoryJudgement
}

const textOf = (scenario: string | object) =>
  typeof scenario === 'string' ? scenario : (JSON.stringify(scenario) ?? 'null')
