import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../narration/registry.ts'
import type { BranchId, BranchTree } from './branchTree.ts'

/** The origin of a scenario: the name of a built-in scenario, or undefined for the user's own scenario. */
export type ScenarioSource = { readonly builtIn: string | undefined }

/** A scenario, its branches, and the current branch and step. */
export interface SessionSnapshot {
  readonly source: ScenarioSource
  readonly protocol: AnyProtocol
  readonly scenario: Scenario
  readonly tree: BranchTree
  readonly branch: BranchId
  readonly cursor: number
}

/**
 * The run that a session shows, with its recording and current frame. `State` and `Config` are the lab's types for a
 * node's state and for the scenario's settings.
 */
export interface LoadedRun<State = unknown, Config = unknown, Action extends ScenarioAction = ScenarioAction>
  extends SessionSnapshot {
  readonly scenario: Scenario<Config, Action>
  readonly listing: readonly PseudocodeProcedure[]
  readonly recording: Recording<State>
  /** Number of steps recorded so far. */
  readonly length: number
  /** Whether recording is still in progress. */
  readonly isRecording: boolean
  readonly frame: Frame<State>
}

/** The part of an open run that changes only when the user acts, and not when the user steps. */
export type RunWithoutCursor = Omit<LoadedRun, 'cursor' | 'frame'>

/** Returns the number of the last step that an action caused directly, or 0. Messages and timers do not count. */
export const lastStepCausedByAction = ({ steps }: Recording): number =>
  steps.findLastIndex(({ kind }) => !['message', 'lost', 'timer'].includes(kind)) + 1

/** The name of the built-in scenario that is open, or that the open scenario was edited from. */
export const builtInScenarioNameOf = ({
  source,
  scenario,
}: Pick<SessionSnapshot, 'source' | 'scenario'>): string | undefined => source.builtIn ?? scenario.basedOn

export const scenarioOfCurrentBranch = <Config, Action extends ScenarioAction>({
  tree,
  branch,
}: Pick<LoadedRun<unknown, Config, Action>, 'tree' | 'branch' | 'scenario'>) =>
  tree.branch(branch).scenario as Scenario<Config, Action>

/** Returns the run as it would be at another step, without changing the session. */
export const runAtStep = (opened: LoadedRun, cursor: number): LoadedRun => ({
  ...opened,
  cursor,
  frame: opened.recording.frame(cursor, opened.frame.revealsFuture),
})
