import type { Fact } from '../../engine/kernel/fact.ts'
import { Recorder } from '../../engine/record/recorder.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep } from '../../engine/record/step.ts'
import { tryActions } from '../../engine/run/tryActions.ts'
import {
  actionsBeforeStep,
  omitEndOfScript,
  type Scenario,
  type ScenarioAction,
} from '../../engine/scenario/scenario.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { hasEditedCode, producesSameRun, serializeRunParameters, serializeScenarioAction } from './editDescription.ts'
import type { AnyProtocol, FinishedRun, ReportedFact, UserChange } from './labStory.ts'

/** Both limits keep the explanation of a run from blocking the page. */
const MAX_STEPS_WITH_FACTS = 5_000
const MAX_STEPS_OF_ORIGINAL = 20_000

/**
 * Prepares a recorded run for its lab's story.
 *
 * @param scenario the scenario of the recording, including the user's actions.
 * @param builtIn the built-in scenario that the run is based on, if any.
 * @param actionIds in a repetition of a run, the index that each action has in the full run.
 */
export function createFinishedRun(
  protocol: AnyProtocol,
  scenario: Scenario,
  recording: Recording,
  builtIn?: Scenario,
  actionIds: readonly number[] = [],
): FinishedRun {
  const before = findOriginalScenario(protocol, scenario, builtIn && withSameOmissions(builtIn, scenario))
  const isFromBlank = isBlankScenarioName(scenario.basedOn)
  const originalScenario = isFromBlank ? undefined : before
  const end = recording.frame(recording.length)
  let factsByKind: Map<string, ReportedFact<Fact>[]> | undefined
  const facts = (kind: string) => {
    if (recording.timelinePositionOf(recording.length) > MAX_STEPS_WITH_FACTS) return undefined
    factsByKind ??= groupFactsByKind(recording)
    return factsByKind.get(kind) ?? []
  }
  return {
    scenario,
    recording,
    end,
    changes: before === undefined ? [] : findUserChanges(scenario, before, recording),
    builtIn,
    originalScenario,
    get original() {
      const original = originalScenario && recordOriginalRun(protocol, originalScenario)
      // Code with other nodes is another protocol, which cannot be compared.
      const hasOtherNodes = original?.recording.addressesAt(0).join() !== recording.addressesAt(0).join()
      return original && hasOtherNodes && hasEditedCode(protocol, scenario, original.scenario) ? undefined : original
    },
    idOfAction: (index) => actionIds[index] ?? index,
    tryActions: (actions) => tryActions(protocol, scenario, end, actions),
    facts: facts as FinishedRun['facts'],
  }
}

/** Whether the name is that of a system that "Build your own" opens. */
export const isBuildScenarioName = (name: string | undefined): boolean => name?.endsWith('-build') ?? false

/** Whether users build their own runs from this scenario, which is therefore no original run. Each lab has `LAB-new`. */
export const isBlankScenarioName = (name: string | undefined): boolean =>
  /^[a-z]+-new$/.test(name ?? '') || isBuildScenarioName(name)

const shortenedLessons = new WeakMap<Scenario, Scenario>()

/** If a run omits the end of its lesson's script, so must the run that it is compared with. */
function withSameOmissions(lesson: Scenario, scenario: Scenario): Scenario {
  const scriptLength = scenario.actions
    .filter(({ at_step }) => at_step === undefined)
    .findIndex(({ omitted }) => omitted)
  if (scriptLength < 0) return lesson
  return getOrCompute(shortenedLessons, scenario, () => {
    const added = [...findActionsAddedByUser(scenario, lesson).values()]
    const forkStep = Math.min(...added.map(({ at_step = Infinity }) => at_step))
    return { ...lesson, actions: omitEndOfScript(actionsBeforeStep(lesson, forkStep), scriptLength) }
  })
}

/**
 * Returns the scenario before the user's changes, or undefined if it is unchanged. Actions in the user's own code are
 * compared with a run of that code.
 */
function findOriginalScenario(
  protocol: AnyProtocol,
  scenario: Scenario,
  builtIn: Scenario | undefined,
): Scenario | undefined {
  if (builtIn?.lab === scenario.lab) {
    const isOwnCode = hasEditedCode(protocol, scenario, builtIn) && findActionsAddedByUser(scenario, builtIn).size > 0
    // A changed run that the user has continued is compared with an equally long original.
    const { until_ms = 0 } = scenario
    if (until_ms > (builtIn.until_ms ?? Infinity) && findActionsAddedByUser(scenario, builtIn).size > 0)
      return { ...builtIn, until_ms }
    if (!isOwnCode) return producesSameRun(scenario, builtIn) ? undefined : builtIn
  }
  // Key steps without `changed_at_step` were written for the run with all its actions.
  const changedAtStep = scenario.changed_at_step ?? (scenario.beats ? Infinity : 0)
  const actions = scenario.actions.filter(({ at_step }) => at_step === undefined || at_step + 1 < changedAtStep)
  return actions.length === scenario.actions.length ? undefined : { ...scenario, actions }
}

/** Returns the actions that `original` lacks, by their index. Waiting is not a change. */
export function findActionsAddedByUser(scenario: Scenario, original: Scenario): Map<number, ScenarioAction> {
  const unmatched = [...original.actions]
  const added = new Map(scenario.actions.entries())
  const removeMatches = (keyOf: (action: ScenarioAction) => string | undefined) => {
    const keys = unmatched.map(keyOf)
    for (const [index, action] of added) {
      const key = keyOf(action)
      const match = key === undefined ? -1 : keys.indexOf(key)
      if (match < 0) continue
      for (const list of [keys, unmatched]) list.splice(match, 1)
      added.delete(index)
    }
  }
  // With the same settings, the steps are the same too, so a drop at another step is the user's own.
  const hasSameSteps = serializeRunParameters(scenario) === serializeRunParameters(original)
  removeMatches((action) => `${serializeScenarioAction(action)} ${hasSameSteps && action.at_step}`)
  // A change of settings adapts the scripted actions, such as the groups of a partition. The page also gives a step
  // to a scripted action on a message, which keeps its time.
  removeMatches((action) => (action.at_step === undefined || action.at_ms !== undefined ? action.do : undefined))
  return new Map([...added].filter(([, action]) => action.do !== 'advance'))
}

function findUserChanges(scenario: Scenario, original: Scenario, recording: Recording): UserChange[] {
  const added = findActionsAddedByUser(scenario, original)
  return recording.steps
    .filter((step) => step.action !== undefined && added.delete(step.action))
    .map((step) => ({ action: scenario.actions[step.action as number] as ScenarioAction, step }))
}

const originalRuns = new WeakMap<Scenario, FinishedRun | undefined>()

function recordOriginalRun(protocol: AnyProtocol, scenario: Scenario): FinishedRun | undefined {
  if (!originalRuns.has(scenario)) {
    const recorder = new Recorder(protocol, scenario)
    const isComplete = recorder.advance(MAX_STEPS_OF_ORIGINAL)
    originalRuns.set(
      scenario,
      isComplete ? createFinishedRun(protocol, scenario, recorder.recording, scenario) : undefined,
    )
  }
  return originalRuns.get(scenario)
}

function groupFactsByKind({ steps }: Recording): Map<string, ReportedFact<Fact>[]> {
  const byKind = new Map<string, ReportedFact<Fact>[]>()
  for (const step of steps) {
    if (isRoutineStep(step)) continue
    for (const fact of step.facts) {
      const list = byKind.get(fact.kind) ?? []
      list.push({ fact, step })
      byKind.set(fact.kind, list)
    }
  }
  return byKind
}
