import type { Fact } from '../../engine/kernel/fact.ts'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { Scenario, ScenarioAction, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'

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
  /** The scenario before the user's actions and edits. Undefined if it is unchanged. */
  readonly originalScenario: Scenario<Config, Action> | undefined
  /**
   * One experiment for each change that was tested, the user's changes first. Empty until the tests have finished, and
   * for a run that is too large to repeat. A conclusion may call a change a cause, or harmless, only on this evidence.
   */
  readonly experiments: readonly CauseExperiment<State, Config, F, Action>[]
  /** The run before the user's actions and edits. Undefined if there is none, or if it is too long to record again. */
  readonly original: FinishedRun<State, Config, F, Action> | undefined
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
  /** The action with its index in the scenario, and its first step. Undefined for a setting. */
  readonly action?: Action
  readonly actionIndex?: number
  readonly step?: Step<State>
  /** The paths of the changed settings, such as `config.w` or `seed`. Settings that are valid only together are one change. */
  readonly settings?: readonly string[]
}

/** One part of a run's outcome. Two runs have the same outcome if all their parts say the same. */
export interface OutcomePart {
  /** Identifies the part in every run of the scenario, such as `jobTime`, even if a request has been removed. */
  readonly id: string
  /** A clause in the present tense, such as "the job ends after 7 s". Round it so that only real differences show. */
  readonly says: string
  /** The end of `says`, such as "7 s", if it can follow "instead of". */
  readonly value?: string | undefined
  /** The clause for a run that lacks this part, such as "no block is lost". */
  readonly otherwise?: string | undefined
}

/** The result of running a scenario again without one change. */
export interface CauseExperiment<
  State = unknown,
  Config = unknown,
  F extends Fact = Fact,
  Action extends ScenarioAction = ScenarioAction,
> {
  readonly change: RunChange<State, Action>
  readonly matters: boolean
  /**
   * The other changes that `repeated` lacks too, because each of them would be enough for the outcome. Usually empty.
   * Actions on messages that are no longer sent are not listed.
   */
  readonly alsoRemoved: readonly RunChange<State, Action>[]
  readonly repeated: FinishedRun<State, Config, F, Action>
  /** The parts of the outcome that differ, the most important first. Empty if the change does not matter. */
  readonly differences: readonly { readonly now: OutcomePart | undefined; readonly without: OutcomePart | undefined }[]
}

/** A statement of a conclusion about one change. Tests check it against the experiment. */
export interface CausalClaim {
  readonly change: RunChange
  readonly matters: boolean
  /** The step that the sentence gives as the mechanism. It must be one of the experiment's `listAffectedSteps`. */
  readonly mechanism?: Step | undefined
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

export interface Conclusion extends Pick<StoryStep, 'show' | 'subjects'> {
  /** Names the kind of ending, such as `ringBroken`. Tests compare it with the run's result. */
  readonly kind: string
  /**
   * The outcome and its cause in at most two sentences, with the final period. A third sentence may name a
   * simplification that has affected the run.
   */
  readonly says: Sentence
  /** The changes that `says` names. `withUnnamedChanges` adds a sentence for the other changes that matter. */
  readonly claims?: readonly CausalClaim[] | undefined
  /** `says` without the sentences that `withUnnamedChanges` has added. The page lists those changes instead. */
  readonly saysOfLab?: Sentence
  /** Whether the user takes the run's steps one by one. The last step then keeps its own sentence. */
  readonly awaitsUser?: boolean
  /** Set if the outcome is about a request that the last step no longer shows. The figure then shows this step. */
  readonly moment?: { readonly step: number; readonly subject: string } | undefined
  /** The lost message that caused the outcome. The last figure draws it again. */
  readonly lostMessage?: MessageId | undefined
}

/** One fact about the end of a run, which the page compares with the original run. */
export interface RunMeasure {
  /** Such as "Keys on live nodes". Two runs' measures are compared if they have the same label. */
  readonly label: string
  /** Such as "10 of 14". */
  readonly value: string
  /** The value in the original run. A story sets it only if its labels depend on both runs. */
  readonly original?: string | undefined
  readonly isBad?: boolean
  /** The nodes in the figure that show this fact. */
  readonly evidence?: readonly Address[]
  /** A caption for the evidence of a failure. */
  readonly note?: { readonly title: string; readonly text: string; readonly isAboutKeys?: boolean } | undefined
}

/** One thing to try next: actions at the end of the run, or a new run with other settings or a later end. */
export type SuggestedChange<Config = unknown, Action extends ScenarioAction = ScenarioAction> = {
  readonly question: string
  readonly label: string
} & ({ readonly actions: readonly Action[] } | { readonly config: Partial<Config> } | { readonly until_ms: number })

export type FigureToggles = Readonly<Record<string, boolean | undefined>>

/** How a lab explains any run, from its facts and its final state. It never looks at the scenario's name. */
export interface LabStory<Run extends Pick<FinishedRun, 'scenario'> = FinishedRun> {
  /**
   * Returns the steps that tell the story, starting with one that introduces the run. The user's actions and the
   * outcome are added to them, and a step of the lab replaces the default text of a user's action. They must not depend
   * on `run.experiments`, which arrive while the user is already stepping.
   */
  keySteps(run: Run): readonly StoryStep[]
  /** Returns the steps that every run needs, which are also inserted between the key steps of a scenario file. */
  essentialKeySteps?(recording: Recording, written: readonly ScenarioKeyStep[]): readonly StoryStep[]
  /** Returns the sentence for the user's view, if it differs from the view of the key step. Both are given as toggles. */
  describeView?(frame: Frame, selected: FigureToggles, ofKeyStep: FigureToggles): Sentence | undefined
  conclude(run: Run): Conclusion
  /**
   * Returns what the experiments compare, the most important part first: results of requests, completion times, stuck
   * work, lasting damage and guarantees. Violated invariants are added. It must read only this run, and not its changes.
   */
  outcome(run: Run): readonly OutcomePart[]
  /** Names a node in the name of a change, if the lab has a better noun than "node". */
  readonly nameNode?: ((node: Address) => Sentence) | undefined
  /** Returns the facts worth comparing, most important first. The page shows up to three and prefers changed ones. */
  measure(run: Run): readonly RunMeasure[]
  suggest?(run: Run): SuggestedChange<Run['scenario']['config']> | undefined
  /**
   * If the run ends before the consequence of a change shows, returns the seconds to wait for it. It must return
   * undefined after that wait.
   */
  secondsUntilConsequence?(run: Run): number | undefined
}
