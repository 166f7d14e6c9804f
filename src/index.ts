import { messagesSentBy } from './engine/logical-time/eventHistory.ts'
import { resultOfRecorder } from './engine/record/recordedResult.ts'
import { Recorder } from './engine/record/recorder.ts'
import { simulate } from './engine/run/simulation.ts'
import type { Scenario } from './engine/scenario/scenario.ts'
import { parseHistoryAndCheckLinearizability } from './library/checkHistoryText.ts'
import { explainScenario } from './library/explainScenario.ts'
import { InputError } from './library/inputError.ts'
import { convertToScenarioJsonThenCall } from './library/libraryInput.ts'
import { loadScenarioFromText } from './library/loadScenario.ts'
import { modelCheckScenario } from './library/modelCheckScenario.ts'
import { warnOfSkippedActions } from './library/skippedActionWarnings.ts'
import type { DefaultMessage, ProtocolDefinition } from './libraryProtocolTypes.ts'
import type {
  CheckOptions,
  CheckResult,
  ClassGrades,
  GradeOptions,
  HandInFile,
  HistoryJudgement,
  Operation,
  ProtocolOptions,
  RecordedNode,
  RecordedRun,
  RunExplanation,
  RunOptions,
  RunResult,
  Scalar,
  ScenarioWarning,
} from './libraryTypes.ts'
import { readScenario } from './loading/readScenario.ts'
import { findScenarioWarnings } from './loading/scenarioWarnings.ts'
import { getLoadedProtocol } from './narration/registry.ts'
import { createTraceStepFormatter } from './narration/traceStep.ts'
import { withoutUndefinedFields } from './protocols/collections.ts'

// The public API of the `clusterscope` package. See docs/library.md.

export type {
  DefaultMessage,
  PlainValue,
  ProtocolCommandHandler,
  ProtocolContext,
  ProtocolDefinition,
  ProtocolRunEvent,
  ProtocolRunSummary,
} from './libraryProtocolTypes.ts'
export type {
  CheckBounds,
  CheckOptions,
  CheckResult,
  ClassGrades,
  GradeOptions,
  HandInFile,
  HistoryJudgement,
  ItemGrade,
  Operation,
  ProtocolOptions,
  RecordedNode,
  RecordedRun,
  RejectedFile,
  ReplacedFile,
  RunExplanation,
  RunOptions,
  RunResult,
  RunWarning,
  Scalar,
  ScenarioWarning,
  StudentGrade,
  TraceStep,
} from './libraryTypes.ts'

/**
 * Returns its argument, and gives the handlers their types. The type of the state comes from `init`. The type of the
 * messages comes from the parameter of `onMessage`, if that handler precedes the other handlers.
 */
export function defineProtocol<State extends object, Message = DefaultMessage>(
  protocol: ProtocolDefinition<State, Message>,
): ProtocolDefinition<State, Message> {
  return protocol
}

/**
 * Runs a scenario or a protocol to its end.
 *
 * @param input a scenario or a protocol, each as the text of its file or as an object. A protocol always runs in a
 * sandbox, so the functions of a protocol object cannot use the variables around them. If the input is invalid, the
 * promise rejects with an Error whose message has one line per validation error and whose `faults` field lists these
 * errors.
 * @returns the object that `run FILE` prints.
 */
export async function run(input: string | object, options: RunOptions = {}): Promise<RunResult> {
  const { violations } = options
  return withScenario(input, options, (scenario) =>
    simulate(getLoadedProtocol(scenario.lab), scenario, { violations, onSkippedActions: warnOfSkippedActions }),
  )
}

/** Runs a scenario or a protocol and records every step. Takes the same arguments as `run`. */
export async function record(input: string | object, options: RunOptions = {}): Promise<RecordedRun> {
  return withScenario(input, options, (scenario) => recordScenario(scenario, options))
}

function recordScenario(scenario: Scenario, { violations }: RunOptions): RecordedRun {
  const protocol = getLoadedProtocol(scenario.lab)
  const toTraceStep = createTraceStepFormatter(protocol, scenario, true)
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  warnOfSkippedActions(recorder.skippedActions())
  const { recording } = recorder
  return {
    steps: recording.steps.map((step) => toTraceStep(step, messagesSentBy(recording, step))),
    result: resultOfRecorder(recorder, { violations }),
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

/**
 * Explains a run of a scenario or a protocol: its key steps, and its outcome with the cause.
 *
 * @param input the same input as for `run`.
 * @returns the object that `explain FILE` prints.
 */
export async function explain(input: string | object, options: ProtocolOptions = {}): Promise<RunExplanation> {
  return withScenario(input, options, explainScenario)
}

/**
 * Runs the model checker, which searches all orders of events for a violated invariant. The search blocks its thread,
 * so call this function from a worker in a web page.
 *
 * @param input the same input as for `run`.
 * @returns the object that `check FILE` prints.
 */
export async function check(input: string | object, options: CheckOptions = {}): Promise<CheckResult> {
  const { commands, fifo, seed, property, settle = false, plain = false, ...bounds } = options
  const limits = withoutUndefinedFields(bounds)
  const request = { property, limits, settle, plain, limitPrefix: '' }
  // The cast is safe: the outcome `unfinished` occurs only when a search is paused, and this search never is.
  return withScenario(
    input,
    { commands, fifo, seed },
    (scenario) => modelCheckScenario(scenario, request) as CheckResult,
  )
}

/** Lists the probable mistakes in a scenario without running it. Accepts and rejects the same scenarios as `run`. */
export async function warnings(scenario: string | object): Promise<readonly ScenarioWarning[]> {
  return convertToScenarioJsonThenCall(scenario, {}, async (text) => {
    const parsed = await readScenario(text)
    if (!parsed.ok) throw new InputError(parsed.errors)
    return findScenarioWarnings(parsed.scenario, text)
  })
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
  return JSON.parse(parseHistoryAndCheckLinearizability(text, initial).json) as HistoryJudgement
}

/**
 * Grades hand-ins by replaying their answers. A file that cannot be graded is listed in `rejected`.
 *
 * @param assignment the teacher's assignment, as the text of its file or as an object.
 * @param files hand-ins, or zip files of hand-ins. A later download from Moodle or Canvas comes after an earlier one.
 * @returns the object that `grade FILE HAND-INS…` prints.
 */
export async function grade(
  assignment: string | object,
  files: readonly HandInFile[],
  options: GradeOptions = {},
): Promise<ClassGrades> {
  const { gradeClass, loadAssignmentFromText } = await import('./library/gradeClass.ts')
  const text = typeof assignment === 'string' ? assignment : JSON.stringify(assignment)
  return gradeClass(await loadAssignmentFromText(text), files, options)
}

function withScenario<Result>(
  input: string | object,
  options: ProtocolOptions,
  task: (scenario: Scenario) => Result | Promise<Result>,
): Promise<Result> {
  return convertToScenarioJsonThenCall(input, options, async (text) =>
    task(await loadScenarioFromText(text, { printsWarnings: false })),
  )
}
