import type { Fact } from '../../engine/kernel/fact.ts'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { Scenario, ScenarioAction, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import type { OutcomeValue } from './outcome.ts'

/** A protocol for callers that do not need to know its state and message types. */
export type AnyProtocol = LabProtocol<unknown, unknown, unknown, unknown> & { readonly story?: LabStory }

/** A recorded run as a lab's story reads it. `F` is the union of the lab's facts. */
export interface FinishedRun<
  State = unknown,
  Config = unknown,
  F extends Fact = Fact,
  Action extends ScenarioAction = ScenarioAction,
> {
  /** The scenario, including the user's actions. */
  readonly scenario: Scenario<Config, Action>
  readonly recording: Recording<State>
  readonly end: Frame<State>
  /** The actions that the user added to the original run and that took effect, in the order of their steps. */
  readonly changes: readonly UserChange<State, Action>[]
  /** The built-in scenario or the lecture's example that the run is based on, if any. */
  readonly builtIn: Scenario<Config, Action> | undefined
  /** The scenario before the user's actions and edits. Undefined if it is unchanged, or if it was blank. */
  readonly originalScenario: Scenario<Config, Action> | undefined
  /** The run of `originalScenario`. Undefined if there is none, or if it is too long to record again. */
  readonly original: FinishedRun<State, Config, F, Action> | undefined
  /** Returns a number that identifies an action in this run and in its repetitions, which lack some actions. */
  idOfAction(actionIndex: number): number
  /** Tries requests with the protocol, in a copy of the final state. See `tryActions`. */
  tryActions<Input extends ScenarioAction>(actions: readonly Input[]): (UserOperation | undefined)[] | undefined
  /**
   * Returns the facts of one kind, in order, without those of routine steps. Finding facts runs the handlers again, so
   * the result is undefined for a very long run. Use the milestones and the final state then.
   */
  facts<Kind extends F['kind']>(kind: Kind): readonly ReportedFact<Extract<F, { kind: Kind }>, State>[] | undefined
}

export interface UserChange<State = unknown, Action extends ScenarioAction = ScenarioAction> {
  readonly action: Action
  /** The first step of the action. */
  readonly step: Step<State>
}

/** Something that may have caused the outcome: a user's action, a changed setting, or a fault of the lesson itself. */
export interface RunChange<State = unknown, Action extends ScenarioAction = ScenarioAction> {
  readonly isByUser: boolean
  /** A noun phrase, such as "the crash of w2". */
  readonly name: Sentence
  /** A name that fits above a column, such as "the loss of “ping”". */
  readonly shortName: string
  /** The value that a changed setting had, such as "R = 2". */
  readonly originalSetting?: string | undefined
  /** The action with its index in the scenario, and its first step. Undefined for a setting. */
  readonly action?: Action
  readonly actionIndex?: number
  readonly step?: Step<State>
  /** The paths of the changed settings, such as `config.w` or `seed`. Settings that are valid only together are one change. */
  readonly settings?: readonly string[]
}

/** A change that has altered one value of the outcome, as an experiment has shown. */
export interface Cause<Run = FinishedRun> {
  readonly change: RunChange
  /** The run without the change, and without the other changes that would each be enough. */
  readonly repeated: Run
  /** The value in that run, if it has one. */
  readonly without: OutcomeValue | undefined
}

/** A value of the outcome, with the words that a conclusion can use for it. */
export interface StoryValue<Run = FinishedRun> extends OutcomeValue {
  /**
   * A value without this method appears only in the table.
   *
   * @param causes the changes that have altered this value. Empty if there are none, or if the run was not repeated.
   */
  explain?(causes: readonly Cause<Run>[]): ValueExplanation
  /** Set if the explanation names the action or the settings that it is about. The conclusion then blames no change. */
  readonly namesItsCause?: boolean
  /** Set if the user's own code has written the explanation, which then opens every conclusion. */
  readonly isAlwaysFirst?: boolean
  /**
   * Decides the order in a conclusion: the result of a request, then lost or unreadable data, then stuck work. Values
   * without this field describe the structure or a time, and come last.
   */
  readonly about?: 'request' | 'data' | 'stuckWork' | undefined
}

/** An event of a run, in words. */
export interface RunEvent {
  readonly step: number
  /** A clause such as "the namenode marked w5 dead". */
  readonly says: Sentence
  /** Set if the clause gives the time of the event. It then also explains a run that has the event at another time. */
  readonly isAboutTime?: boolean | undefined
}

/**
 * A story never names a crash, a partition or another change here, and never writes "because". `concludeRun` writes
 * "`outcome`, because `changes`. `Mechanism`." with the changes that have altered the value.
 */
export interface ValueExplanation extends Pick<StoryStep, 'show' | 'subjects'> {
  /** Names the kind of ending, such as `ringBroken`. Tests compare it with the run's result. */
  readonly kind: string
  /** The kind of another explanation after which this one would say nothing new. */
  readonly redundantAfter?: string | undefined
  /** States the value, such as "The job fails". */
  readonly outcome: string
  /** The events that may have led to the value. The conclusion states the first that the run without a cause lacks. */
  readonly mechanisms?: readonly RunEvent[] | undefined
  /** A clause about what this run shows. No experiment tests it, so it is stated only if no change is blamed. */
  readonly detail?: Sentence | undefined
  /** A complete text, such as one that the user's own code has written. It has no limit on its words, and keeps its `detail`. */
  readonly written?: Sentence | undefined
  /** Whether the user takes the run's steps one by one. The last step then keeps its own sentence. */
  readonly awaitsUser?: boolean
  /** Set if the outcome is about a request that the last step no longer shows. The figure then shows this step. */
  readonly moment?: { readonly step: number; readonly subject: string } | undefined
  /** The lost message that led to the outcome. The last figure draws it again. */
  readonly lostMessage?: MessageId | undefined
}

export interface ReportedFact<F, State = unknown> {
  readonly fact: F
  readonly step: Step<State>
}

/** A key step that a lab has chosen for a run. */
export interface StoryStep extends Pick<ScenarioKeyStep, 'show' | 'in_flight' | 'subjects'> {
  readonly step: number
  /** One to three words for the footer, such as "Node 58 crashes". */
  readonly label: string
  /** The event and its reason, with the final period. */
  readonly headline: Sentence
}

/** One thing to try next: actions at the end of the run, or a new run with other settings or a later end. */
export type SuggestedChange<Config = unknown, Action extends ScenarioAction = ScenarioAction> = {
  readonly question: string
  readonly label: string
  /** The ID or the kind of the outcome value that answers the question. */
  readonly measure: string
} & ({ readonly actions: readonly Action[] } | { readonly config: Partial<Config> } | { readonly until_ms: number })

export type FigureToggles = Readonly<Record<string, boolean | undefined>>

/** How a lab explains any run, from its facts and its final state. It never looks at the scenario's name. */
export interface LabStory<Run extends Pick<FinishedRun, 'scenario'> = FinishedRun> {
  /**
   * Returns the steps that tell the story, starting with one that introduces the run. The user's actions and the
   * outcome are added to them, and a step of the lab replaces the default text of a user's action.
   */
  keySteps(run: Run): readonly StoryStep[]
  /** Returns the steps that every run needs, which are also inserted between the key steps of a scenario file. */
  essentialKeySteps?(recording: Recording, written: readonly ScenarioKeyStep[]): readonly StoryStep[]
  /** Returns the sentence for the user's view, if it differs from the view of the key step. Both are given as toggles. */
  describeView?(frame: Frame, selected: FigureToggles, ofKeyStep: FigureToggles): Sentence | undefined
  /**
   * Returns everything that a user can observe, the most important value first: results of requests, completion times,
   * stuck work, lasting damage and guarantees. The readings must depend only on this run, and not on its changes.
   *
   * @param invariants one value for each invariant. Those that the result omits are appended to it.
   */
  outcome(run: Run, invariants: readonly StoryValue<Run>[]): readonly StoryValue<Run>[]
  /** The fields of `config` that define the work, such as a job's input. They are not tested as causes. */
  readonly workloadSettings?: readonly string[] | undefined
  /** The actions that only together define the run, such as the choices of the next thread. They are not tested either. */
  readonly workloadActions?: readonly string[] | undefined
  /** Names a node in the name of a change, if the lab has a better noun than "node". */
  readonly nameNode?: ((node: Address, world: World) => Sentence) | undefined
  suggest?(run: Run): SuggestedChange<Run['scenario']['config']> | undefined
  /**
   * If the run ends before the consequence of a change shows, returns the seconds to wait for it. It must return
   * undefined after that wait.
   */
  secondsUntilConsequence?(run: Run): number | undefined
}
