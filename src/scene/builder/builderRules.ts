import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { MessageRecord } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { WatchedWait } from './clockSchedule.ts'
import type { RecordedGesture } from './gestures.ts'

/** The time for which the user should watch a timeout. */
export const TIMEOUT_PLAYBACK_s = 3

/** The part of a run since the system last settled. */
export interface SettledChange<State = unknown, Config = unknown, Action extends ScenarioAction = ScenarioAction> {
  readonly scenario: Scenario<Config, Action>
  /** The system when it last settled, or at the start of the run. */
  readonly before: Frame<State>
  readonly after: Frame<State>
  /** The user's gestures between the two frames. Empty if the user has only watched. */
  readonly gestures: readonly RecordedGesture<Action>[]
}

/** The pace and the sentences of a lab's "Build your own". A sentence reads frames, and never runs the scenario again. */
export interface BuilderRules<State = unknown, Config = unknown, Action extends ScenarioAction = ScenarioAction> {
  /** Returns the simulated seconds that pass in one second while no message is followed. */
  findRate(scenario: Scenario<Config, Action>): number
  /** The playback time of a message that the clock slows down for, if the default is too short. */
  readonly messagePlayback_ms?: number
  /** Whether the clock slows down for a message, because the figure draws it. By default, all but routine messages. */
  isFollowed?(message: MessageRecord, recording: Recording<State>): boolean | undefined
  /** Returns the timeouts to slow down for, if a timeout is hardly longer than a message's flight. */
  listWatchedWaits?(recording: Recording<State>): readonly WatchedWait[]
  /** Completes "You …" for a gesture, as in "added worker w5". Crashes, partitions and faults of messages have defaults. */
  nameGesture(actions: readonly Action[], before: Frame<State>): string | undefined
  /**
   * Describes an unsettled system: a wrong belief and its correction, or else the work in progress. It describes a state
   * and not an event, so that it stays true long enough to be read.
   */
  describeActivity(frame: Frame<State>, scenario: Scenario<Config, Action>): Sentence
  /** Says what has changed. The page names the gestures in front of it, and it must not write "because". */
  describeChange(change: SettledChange<State, Config, Action>): Sentence
}
