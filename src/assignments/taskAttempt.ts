import type { TaskSetting } from '../engine/lecture/lectureKeyStep.ts'
import { withTaskSettings } from '../engine/lecture/task.ts'
import { isMessageAction } from '../engine/run/commonActions.ts'
import { remapUserActionsByEventName, withEventNames } from '../engine/run/realignActions.ts'
import { valueAtResultPath } from '../engine/run/resultSnapshot.ts'
import { markScenarioChangedAtStep, type Scenario } from '../engine/scenario/scenario.ts'
import { isObject } from '../engine/scenario/schemaHelpers.ts'
import { toCanonicalJson } from '../engine/text/canonical.ts'
import { findByName, isEmptyRecord } from '../engine/text/collections.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { quoteUserInput } from '../engine/text/parsedInput.ts'
import { loadScenarioDependencies } from '../loading/loadScenarioDependencies.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { explainWhyPageStateIsNotOffered } from '../page-models/fixedPageFields.ts'
import { validateAttempt, withStudentMoves } from './taskMoves.ts'
import { DAMAGED_ANSWER_TEXT, type RunTaskSetup, recordScenario, refuseAnswer, type TaskSetup } from './taskSetup.ts'

/** The run or the URL state of a page that a student's answer leads to. */
export type TaskAttempt =
  { readonly scenario: Scenario; readonly at?: undefined } | { readonly at: string; readonly scenario?: undefined }

/** The longest states are those of pages with a typed text. */
const MAX_URL_STATE_LENGTH = 20_000

export const readSetting = ({ config }: Scenario, name: string): unknown => valueAtResultPath(config, name.split('.'))

/** Applies an untrusted answer to the teacher's task. Throws a RefusedAnswerError if the task does not offer it. */
export async function createTaskAttempt(setup: TaskSetup, answer: unknown): Promise<TaskAttempt> {
  if (!isObject(answer)) refuseAnswer(DAMAGED_ANSWER_TEXT)
  const { scenario } = setup
  const { at, moves = [], settings = {}, functions = {} } = answer
  if (!isObject(settings) || !isObject(functions)) refuseAnswer(DAMAGED_ANSWER_TEXT)
  if (scenario === undefined) {
    if (!isEmptyRecord({ ...fieldsOf(moves), ...settings, ...functions }))
      refuseAnswer('This task is on a page, so it has no moves, settings or functions.')
    return { at: await checkUrlState(setup, at ?? setup.item.keyStep.at) }
  }
  const runSetup = { ...setup, scenario }
  const edited = await withStudentFunctions(runSetup, withStudentSettings(runSetup, settings), functions)
  const isSame = toCanonicalJson(edited.config) === toCanonicalJson(scenario.config)
  return { scenario: withStudentMoves(runSetup, isSame ? scenario : withRealignedScript(edited, scenario), moves) }
}

/** Like an edit in the player, keeps the scenario's own user actions on their events, and removes a stray drop. */
function withRealignedScript(edited: Scenario, original: Scenario): Scenario {
  const changed = markScenarioChangedAtStep(edited, 0)
  if (original.actions.every(({ at_step }) => at_step === undefined)) return changed
  const recording = recordScenario(original)
  const actions = original.actions.map((action) =>
    action.at_step === undefined || action.at_event !== undefined ? action : withEventNames(action, recording),
  )
  const { scenario, strays } = remapUserActionsByEventName(
    getLoadedProtocol(edited.lab),
    { ...changed, actions },
    original,
  )
  return { ...scenario, actions: scenario.actions.filter((one) => !isMessageAction(one) || !strays.includes(one)) }
}

async function checkUrlState({ item }: TaskSetup, at: unknown): Promise<string> {
  if (typeof at !== 'string' || at.length > MAX_URL_STATE_LENGTH) refuseAnswer(DAMAGED_ANSWER_TEXT)
  const reason = await explainWhyPageStateIsNotOffered(item.stop.page ?? '', item.keyStep, at)
  if (reason) refuseAnswer(reason)
  return at
}

function withStudentSettings({ task, scenario }: RunTaskSetup, values: Record<string, unknown>): Scenario {
  if (isEmptyRecord(values)) return scenario
  for (const [name, value] of Object.entries(values)) {
    const setting = findByName(task.settings, name)
    if (!setting) refuseAnswer(`This task does not offer the setting ${quoteUserInput(name)}.`)
    if (findOfferedValue(setting, scenario, value) < 0 && !isSameValue(value, readSetting(scenario, name)))
      refuseAnswer(
        `This task does not offer the value ${quoteUserInput(JSON.stringify(value))} for “${setting.label}”.`,
      )
  }
  return withSettings(scenario, values)
}

const withSettings = (scenario: Scenario, values: Record<string, unknown>) =>
  validateAttempt({ ...scenario, config: withTaskSettings(fieldsOf(scenario.config), values) })

const isSameValue = (a: unknown, b: unknown) => toCanonicalJson(a) === toCanonicalJson(b)

/** Returns the index of a value among the setting's values, or -1. The player fills in the defaults of an object. */
const findOfferedValue = ({ name, values }: TaskSetting, scenario: Scenario, value: unknown): number =>
  values.findIndex(
    (offered) =>
      isSameValue(offered, value) ||
      (typeof offered === 'object' &&
        isSameValue(readSetting(withSettings(scenario, { [name]: offered }), name), value)),
  )

async function withStudentFunctions({ task }: RunTaskSetup, scenario: Scenario, sources: Record<string, unknown>) {
  if (isEmptyRecord(sources)) return scenario
  for (const [name, source] of Object.entries(sources)) {
    if (!task.functions?.includes(name)) refuseAnswer(`This task does not offer the function ${quoteUserInput(name)}.`)
    if (typeof source !== 'string') refuseAnswer(DAMAGED_ANSWER_TEXT)
  }
  const { withJobFunctions } = await import('./jobFunctions.ts')
  // The built-in word count has not loaded the sandbox.
  return loadScenarioDependencies(validateAttempt(withJobFunctions(scenario, sources)))
}
