import { Recorder } from '../../engine/record/recorder.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { idsOfItems } from '../../engine/text/collections.ts'
import { createFinishedRun } from '../story/finishedRun.ts'
import type { AnyProtocol, FinishedRun, RunChange } from '../story/labStory.ts'
import { areSameValue, type OutcomeValue } from '../story/outcome.ts'
import type { CauseExperiment, OutcomeDifference, TestedRun } from './experiment.ts'
import { isFault, isRecovery } from './faultActions.ts'
import { isDecisive, isSubstantial } from './findCauses.ts'
import { listRunChanges } from './listRunChanges.ts'
import { measureOutcome, withoutExperiments } from './measureOutcome.ts'
import { type ReducedScenario, removeChanges, type Simulating } from './removeChanges.ts'

/** A run beyond one of these limits is too large to repeat. The last limit counts the steps of all repetitions. */
const EXPERIMENT_LIMITS = { changes: 12, nodes: 1_024, steps: 20_000, totalSteps: 300_000 } as const

/** Only the most important values are worth the search for changes that are each enough. */
const MAX_SEARCHES_PER_GROUP = 3

type Repetition = Pick<CauseExperiment, 'repeated' | 'differences' | 'alsoRemoved'>
type Repeat = (changes: readonly RunChange[]) => Simulating<Repetition | undefined>

/** Returns the run with its experiments. The page uses `testCausesOfRun` instead, which can pause. */
export function withExperiments(protocol: AnyProtocol, run: FinishedRun): TestedRun {
  const untested = withoutExperiments(protocol, run)
  const testing = testCausesOfRun(protocol, untested)
  for (;;) {
    const { done, value } = testing.next()
    if (done) return value ?? untested
  }
}

/** Runs a scenario again without each of its changes. Returns undefined if the run is too large to repeat. */
export function* testCausesOfRun(protocol: AnyProtocol, untested: TestedRun): Simulating<TestedRun | undefined> {
  const { recording, end } = untested.run
  const changes = protocol.story && recording.complete ? listRunChanges(protocol, untested.run) : []
  if (changes.length === 0) return untested
  const { changes: maxChanges, nodes, steps, totalSteps } = EXPERIMENT_LIMITS
  if (changes.length > maxChanges || end.addresses.length > nodes || recording.length > steps) return undefined
  const testing = testChanges(createRepeat(protocol, untested, changes), untested, changes)
  for (let count = 0; count < totalSteps; count++) {
    const { done, value } = testing.next()
    if (done) return value
    yield
  }
  return undefined
}

function* testChanges(repeat: Repeat, untested: TestedRun, changes: RunChange[]): Simulating<TestedRun> {
  const singles: CauseExperiment[] = []
  for (const change of changes) singles.push(...(yield* testSingleChange(repeat, untested, change)))
  const joint: CauseExperiment[] = []
  const listUnexplained = (experiments: readonly CauseExperiment[]) => {
    const explained = experiments.flatMap(({ differences, explainedIds }) =>
      differences.filter((one) => explainedIds.has(one.id) && isDecisive(one)),
    )
    return new Set(idsOfItems(untested.outcome)).difference(new Set(idsOfItems(explained)))
  }
  const ofUser = changes.filter(({ isByUser }) => isByUser)
  const isOnlyOfUser = (experiment: CauseExperiment) => experiment.changes.every(({ isByUser }) => isByUser)
  // The user's changes have their own search, because a value that needs a fault of the lesson may need them too.
  for (const group of listGroupsOfChanges(ofUser))
    joint.push(...(yield* findSufficientChanges(repeat, group, listUnexplained(singles.filter(isOnlyOfUser)))))
  for (const group of listGroupsOfChanges(changes).filter((one) => one.some(({ isByUser }) => !isByUser)))
    joint.push(...(yield* findSufficientChanges(repeat, group, listUnexplained([...singles, ...joint]))))
  // Changes that have an effect only together share their column.
  const isReplaced = ({ changes: [change], differences }: CauseExperiment) =>
    differences.length === 0 && joint.some((experiment) => experiment.changes.includes(change))
  const rank = (experiment: CauseExperiment) => (experiment.changes.some(({ isByUser }) => isByUser) ? 0 : 1)
  const experiments = [...singles.filter((single) => !isReplaced(single)), ...joint].sort((a, b) => rank(a) - rank(b))
  const original = ofUser.length > 0 ? yield* repeat(ofUser) : undefined
  return { ...untested, experiments, withoutUser: original && { changes: ofUser, differences: original.differences } }
}

const listGroupsOfChanges = (changes: readonly RunChange[]): RunChange[][] =>
  [changes.filter(isFault), changes.filter(isRecovery), changes.filter(({ settings }) => settings)].filter(
    (group) => group.length > 1,
  )

function* testSingleChange(repeat: Repeat, { outcome }: TestedRun, change: RunChange): Simulating<CauseExperiment[]> {
  const repetition = yield* repeat([change])
  if (repetition === undefined) return []
  // A request is not the cause of its own result, so it counts only if it alters another value.
  const isOwnResult = (value: OutcomeValue | undefined) => change.action && value?.request === change.actionIndex
  const explainedIds = new Set(idsOfItems(repetition.differences.filter(({ value }) => !isOwnResult(value))))
  const { alsoRemoved } = repetition
  if (alsoRemoved.length > 0) {
    // This repetition lacks other faults too, so the change is blamed only for values that those faults leave alone.
    const others = yield* repeat(alsoRemoved)
    if (others === undefined) return []
    for (const { id } of others.differences.filter(isSubstantial)) explainedIds.delete(id)
  }
  const isPointless = explainedIds.size === 0 && (alsoRemoved.length > 0 || outcome.some(isOwnResult))
  return isPointless ? [] : [{ ...repetition, changes: [change], explainedIds }]
}

/**
 * Each of two crashes can be enough for a value, so that removing one of them changes nothing. For such a value, this
 * finds a set of changes that must all be removed to alter it.
 */
function* findSufficientChanges(
  repeat: Repeat,
  group: readonly RunChange[],
  unexplained: ReadonlySet<string>,
): Simulating<CauseExperiment[]> {
  const listAltered = (repetition: Repetition | undefined) =>
    (repetition?.differences ?? []).filter((one) => unexplained.has(one.id) && isDecisive(one)).map(({ id }) => id)
  const experiments: CauseExperiment[] = []
  let remaining = listAltered(yield* repeat(group))
  while (remaining[0] !== undefined && experiments.length < MAX_SEARCHES_PER_GROUP) {
    const id = remaining[0]
    let needed = group
    for (const change of group.toReversed()) {
      const fewer = needed.filter((other) => other !== change)
      if (fewer.length > 1 && listAltered(yield* repeat(fewer)).includes(id)) needed = fewer
    }
    const repetition = (yield* repeat(needed)) as Repetition
    const explainedIds = new Set(listAltered(repetition))
    for (const change of needed) {
      const withOne = yield* repeat(needed.filter((other) => other !== change))
      for (const other of listAltered(withOne)) explainedIds.delete(other)
    }
    if (explainedIds.size > 0)
      experiments.push({ ...repetition, changes: needed as CauseExperiment['changes'], explainedIds })
    remaining = remaining.filter((other) => other !== id && !explainedIds.has(other))
  }
  return experiments
}

/** Returns a function that repeats the run without some changes, and that simulates each such run only once. */
function createRepeat(protocol: AnyProtocol, { run, outcome }: TestedRun, all: readonly RunChange[]): Repeat {
  const repetitions = new Map<string, Repetition | undefined>()
  return function* (changes) {
    const key = changes.map((change) => all.indexOf(change)).join()
    if (!repetitions.has(key)) {
      const repeated = yield* repeatWithout(protocol, run, changes)
      const others = all.filter((change) => !changes.includes(change))
      repetitions.set(
        key,
        repeated && {
          repeated,
          differences: listDifferences(outcome, measureOutcome(protocol, repeated)),
          alsoRemoved: listFaultsWithoutStep(repeated, others),
        },
      )
    }
    return repetitions.get(key)
  }
}

function listFaultsWithoutStep({ recording, idOfAction }: FinishedRun, changes: readonly RunChange[]): RunChange[] {
  const executed = new Set(recording.steps.flatMap(({ action }) => (action === undefined ? [] : idOfAction(action))))
  return changes.filter((change) => isFault(change) && !executed.has(change.actionIndex ?? -1))
}

/** Returns undefined if the other run is invalid, too long, or fails in the user's code. */
function* repeatWithout(
  protocol: AnyProtocol,
  run: FinishedRun,
  changes: readonly RunChange[],
): Simulating<FinishedRun | undefined> {
  try {
    const reduced = yield* removeChanges(protocol, run, changes)
    const repeated = reduced && (yield* record(protocol, reduced, run))
    // A run that has waited for its consequences must not be compared with a run that ends before them.
    const seconds = repeated && protocol.story?.secondsUntilConsequence?.(repeated)
    if (!reduced || !seconds || protocol.story?.secondsUntilConsequence?.(run)) return repeated
    const actions = [...reduced.scenario.actions, { do: 'advance', seconds, at_step: repeated.recording.length }]
    return yield* record(protocol, { ...reduced, scenario: { ...reduced.scenario, actions } }, run)
  } catch (error) {
    if (error instanceof UserCodeError) return undefined
    throw error
  }
}

function* record(
  protocol: AnyProtocol,
  { scenario, actionIds }: ReducedScenario,
  { builtIn }: FinishedRun,
): Simulating<FinishedRun | undefined> {
  const recorder = new Recorder(protocol, scenario)
  while (!recorder.advance(1)) {
    if (recorder.recording.length > 2 * EXPERIMENT_LIMITS.steps) return undefined
    yield
  }
  return createFinishedRun(protocol, scenario, recorder.recording, builtIn, actionIds)
}

function listDifferences(outcome: readonly OutcomeValue[], other: readonly OutcomeValue[]): OutcomeDifference[] {
  const [values, others] = [outcome, other].map((list) => new Map(list.map((value) => [value.id, value])))
  return [...outcome, ...other.filter(({ id }) => !values?.has(id))]
    .map(({ id, label }) => ({ id, label, value: values?.get(id), without: others?.get(id) }))
    .filter(({ value, without }) => !areSameValue(value, without))
}
