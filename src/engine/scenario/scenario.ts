import type { Address } from '../kernel/role.ts'
import type { NetworkConfig } from '../network/network.ts'
import type { PhraseTable } from '../text/phraseTable.ts'
import { withoutGuessedSubjects } from './guessedSubjects.ts'

/** The version of the format that this code reads and writes. */
export const SCENARIO_SCHEMA_VERSION = 'clusterscope/1'

/** The fields that every action may have. */
type ActionFields<Node extends Address = Address> = {
  /**
   * The virtual time of the action. By default, the action starts when the previous action has finished.
   *
   * If `at_step` is also given, the action runs after that step and the clock first jumps to this time. Events that
   * were due before this time are postponed until after the action.
   */
  readonly at_ms?: number
  /**
   * Marks a user action: one that the user performed during the run. It happens right after the step with this number,
   * even if messages are in flight. It does not wait for the actions before it in the list.
   */
  readonly at_step?: number
  /**
   * The name of the step `at_step`, such as `notify 50>58`. If a change to the protocol shifts the step numbers,
   * `remapUserActionsByEventName` uses this name to find the step again.
   */
  readonly at_event?: string
  /**
   * A name for this action, such as "N3 recovers". The app’s timeline shows the name at the step in which the action
   * starts.
   */
  readonly mark?: string
  /** The id by which key steps refer to this action. By default, the text of `mark` is the id. */
  readonly mark_id?: string
  /** The user added this action together with the one before it, so Undo removes both. */
  readonly with_previous?: boolean
  /** The action does not run. It stays in the list, because the actions also decide which clients exist. */
  readonly omitted?: boolean
  readonly node?: Node
}

/** A lab's timer, as a file writes it. */
export type TimerOfAction = Readonly<Record<string, string | number>>

type MessageReference = {
  /** The id of a message in flight. */
  readonly message: number
  /** The message's kind, sender and receiver, such as `write alice>N3`. It is used if the id does not match. */
  readonly message_name?: string
}

/** An action that all labs support. `Node` is the lab's type for the target of an action. */
export type CommonAction<Node extends Address = Address> = ActionFields<Node> &
  (
    | { readonly do: 'crash'; readonly node: Node }
    | { readonly do: 'recover'; readonly node: Node }
    | { readonly do: 'fire'; readonly node: Node; readonly timer: TimerOfAction }
    | { readonly do: 'partition'; readonly groups: readonly (readonly Exclude<Node, 'all'>[])[] }
    | { readonly do: 'heal' }
    | { readonly do: 'steady' }
    | { readonly do: 'advance'; readonly seconds: number }
    | ({ readonly do: 'deliver' } & MessageReference)
    | ({ readonly do: 'drop' } & MessageReference)
    | ({ readonly do: 'duplicate' } & MessageReference)
    | ({ readonly do: 'delay'; readonly ms: number } & MessageReference)
  )

/** An action of one lab: one of its `Own` actions, or a common action. */
export type LabAction<Own, Node extends Address = string> = (Own & ActionFields<Node>) | CommonAction<Node>

/** The actions that only one lab has. */
export type OwnAction<Action> = Exclude<Action, { readonly do: CommonAction['do'] }>

/** An action of any lab. Only that lab can read the fields of its own actions, and `isAction` finds the others. */
export type ScenarioAction = LabAction<{ readonly do: string }, Address>

/** An action as a form or a menu writes it. The session validates it with the lab's schema, and adds its defaults. */
export type UnvalidatedAction =
  ScenarioAction | (ActionFields & { readonly do: string; readonly [field: string]: unknown })

interface PropertyExpectation {
  readonly property: string
  readonly outcome: 'holds' | 'violated' | 'undecided'
}

/** The things that a key step is about. The figure emphasizes them, and never reads the headline. */
export interface KeyStepSubjects {
  /** The most important node comes first. */
  readonly nodes?: readonly (string | number)[]
  readonly keys?: readonly string[]
  /** Other parts of the lab's figure, such as `map 0` or `barrier`. */
  readonly parts?: readonly string[]
}

/** A key step: a moment at which a lecture stops, with a one-sentence claim. */
export interface ScenarioKeyStep {
  /** Where the lecture stops: `start`, `end`, the id of a milestone, or the name of an event such as `notify 50>58`. */
  readonly at: string
  /** A short name for the timeline. */
  readonly label?: string
  /** The headline, a statement about the run at this step. `*phrase*` highlights a phrase, and `[N3]` draws node N3. */
  readonly claim: string
  /** The conditions under which the claim is true. If the run does not meet them, the claim is not shown. */
  readonly check: readonly RunResultCheck[]
  readonly subjects?: KeyStepSubjects
  /** A question that the lecturer can ask at this key step. */
  readonly question?: string
  /** Speaker notes, which the audience does not see. */
  readonly notes?: string
  /**
   * The parts of the screen to switch on or off: `pseudocode`, `table`, or the name of one of the figure's layers.
   */
  readonly show?: Readonly<Record<string, boolean>>
  /** Whether to stop halfway through the step, while its message is still in flight. */
  readonly in_flight?: boolean
  readonly logical_time?: LogicalTimeSettingsOfKeyStep
}

/** The settings with which a key step shows the logical time diagram. */
export interface LogicalTimeSettingsOfKeyStep {
  readonly timestamps: 'none' | 'lamport' | 'vector'
  /** At most two events to select in the diagram, each given by the letter that labels it. */
  readonly events?: readonly string[]
  /** A cut (snapshot line) to draw through the diagram: for each node, the number of its events before the line. */
  readonly cut?: readonly number[]
}

export interface RunResultCheck {
  /**
   * The path of a field in the run's result, such as `nodes.50.successor`. List items are selected by id, name or
   * index.
   */
  readonly path: string
  /** The expected value. For a number, the actual value is rounded to the same decimal places: 0.33 matches 0.333. */
  readonly equals?: unknown
  /** Exact bounds of a number. A check has one of these, `equals` or `includes`. */
  readonly at_least?: number
  readonly at_most?: number
  readonly below?: number
  /** Items that the list must have, in any order. */
  readonly includes?: readonly unknown[]
  /** Counts the items of the list that pass these checks, and compares that count. Their paths start at the item. */
  readonly where?: readonly RunResultCheck[]
}

interface ChallengeGoal {
  /** The task, in one sentence. */
  readonly says: string
  /** The conditions that must all hold at the end of the run. */
  readonly parts: readonly GoalCondition[]
}

interface GoalCondition {
  /** A short statement of the condition. */
  readonly says: string
  readonly check: readonly RunResultCheck[]
  /** If true, the condition only needs to hold after at least one step. */
  readonly ever?: boolean
}

/** A kind of action that the user may perform in a challenge. */
export interface AllowedChallengeAction {
  /** The action's `do` value. */
  readonly do: string
  readonly times: number
  /** The nodes that the action may target. By default, any node. */
  readonly nodes?: readonly Address[]
}

/** A validated scenario. It contains everything that a run needs. */
export interface Scenario<Config = unknown, Action extends ScenarioAction = ScenarioAction> {
  readonly schema: typeof SCENARIO_SCHEMA_VERSION
  readonly lab: string
  readonly title: string
  readonly summary: string
  /** The built-in scenario that this scenario is an edited copy of. The title and summary describe the edits. */
  readonly basedOn?: string
  /** Set by "Use my numbers": the built-in lesson that this run repeats, and the texts of its form. */
  readonly own_lesson?: { readonly name: string; readonly values: Readonly<Record<string, string>> }
  readonly seed: number
  readonly network: NetworkConfig
  /** The lab-specific configuration, validated by the lab's schema. */
  readonly config: Config
  readonly actions: readonly Action[]
  /** The ids of the disabled pseudocode lines. */
  readonly without?: readonly string[]
  /** Maps the id of each replaced pseudocode line to the name of its variant. */
  readonly instead?: PhraseTable
  /**
   * Extra actions for the model checker, which searches many runs for a violated invariant. It may try these actions at
   * any time and any number of times.
   */
  readonly may?: readonly Action[]
  readonly until_ms?: number
  /** The outcomes of the nodes' first random choices, in order. Later choices depend on the seed. */
  readonly choices?: readonly number[]
  readonly expect: readonly PropertyExpectation[]
  /** The key steps, in order. */
  readonly beats?: readonly ScenarioKeyStep[]
  /** The first step at which the user changed the run. From there on, the key steps' headlines may be wrong. */
  readonly changed_at_step?: number
  /** Turns the scenario into a challenge: the user's actions must reach this goal. */
  readonly goal?: ChallengeGoal
  /** The moves that are allowed in a challenge. By default, all moves are allowed. */
  readonly allowed?: readonly AllowedChallengeAction[]
  /** Hints for a challenge, from the most general to the most specific. */
  readonly hints?: readonly string[]
  /** One of the shortest lists of user actions that reach the goal. */
  readonly solution?: readonly Action[]
  /**
   * The contents of the files that the scenario refers to, by path. The loader adds them; they are not part of the
   * scenario file.
   */
  readonly files?: FileTextsByName
}

/**
 * Returns the actions of a branch that starts at `step`: the scenario's ordinary actions, and the user actions (those
 * with `at_step`) before that step. Later user actions are omitted, because they belong to the original run only.
 *
 * @param scriptedCount The number of ordinary actions to include. By default, all of them.
 */
export function actionsBeforeStep(
  { actions }: Pick<Scenario, 'actions'>,
  step: number,
  scriptedCount = Number.POSITIVE_INFINITY,
): ScenarioAction[] {
  let scripted = 0
  return actions.filter(({ at_step }) => (at_step === undefined ? scripted++ < scriptedCount : at_step < step))
}

/** Marks the ordinary actions (those without `at_step`) as omitted, except the first `scriptLength` of them. */
export function omitEndOfScript(actions: readonly ScenarioAction[], scriptLength: number): ScenarioAction[] {
  let scripted = 0
  return actions.map((action) =>
    action.at_step === undefined && scripted++ >= scriptLength ? { ...action, omitted: true } : action,
  )
}

/** Returns the scenario as it is saved, without its guessed subjects and the contents of its files. */
export function toScenarioDocument(scenario: Scenario): Omit<Scenario, 'files'> {
  const document: { -readonly [K in keyof Scenario]: Scenario[K] } = { ...scenario }
  delete document.files
  if (document.beats === undefined) delete document.changed_at_step
  else document.beats = document.beats.map(withoutGuessedSubjects)
  return document
}

/** Records that the user changed the run at `step`, so the key steps' headlines may be wrong from there on. */
export function markScenarioChangedAtStep(scenario: Scenario, step: number): Scenario {
  const isEarlier = step < (scenario.changed_at_step ?? Number.POSITIVE_INFINITY)
  return scenario.beats !== undefined && isEarlier ? { ...scenario, changed_at_step: step } : scenario
}

/** Whether the scenario is a lesson on the user's system whose summary and key steps still describe its run. */
export const isUnchangedOwnLesson = ({ own_lesson, summary, changed_at_step }: Scenario): boolean =>
  own_lesson !== undefined && summary !== '' && changed_at_step === undefined

/** Returns the scenario with the contents of the files that it refers to. */
export function withScenarioFiles(scenario: Scenario, files: Scenario['files']): Scenario {
  return files === undefined ? scenario : { ...scenario, files }
}

/** The texts of files, by their names or paths. */
export type FileTextsByName = Readonly<Record<string, string>>
