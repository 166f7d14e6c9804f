import { areEqualAsJson } from '../../engine/record/difference.ts'
import { Recorder, type RecordingBranchPoint } from '../../engine/record/recorder.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import {
  actionsBeforeStep,
  markScenarioChangedAtStep,
  omitEndOfScript,
  type Scenario,
  type ScenarioAction,
} from '../../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../../narration/registry.ts'

/** The index of a branch in its tree. Branch 0 is the original run of the opened scenario. */
export type BranchId = number

/** The definition of a branch: a user action that is applied right after a step of the parent branch. */
export interface BranchDefinition {
  readonly parent: BranchId
  /** The user action. Its `at_step` is the step at which the branch forks. */
  readonly action: ScenarioAction
  /** Actions that the user added at the end of the branch later, each with its own `at_step`. */
  readonly later?: readonly ScenarioAction[]
  /** The number of the scenario's ordinary actions that run in the branch. By default, all of them run. */
  readonly scriptLength?: number
  /**
   * Set if the branch replays a counterexample from the model checker. Only the events of the counterexample happen in
   * such a branch.
   */
  readonly way?: CounterexampleReplaySettings
}

export interface CounterexampleReplaySettings {
  /**
   * How many of the scenario's actions start before the counterexample. The scenario's later actions are omitted from
   * the branch.
   */
  readonly begun: number
  /** The nondeterministic choices that nodes make from the start of the run, if any. */
  readonly choices?: readonly number[]
  /** The end time of the run, if the scenario would otherwise end too early. */
  readonly until_ms?: number
}

export interface Branch {
  readonly id: BranchId
  /** Undefined for the original run (branch 0). */
  readonly origin: BranchDefinition | undefined
  /** The opened scenario plus all user actions that lead to this branch. */
  readonly scenario: Scenario
  /** The first step that differs from the original run. Infinite for the original run. */
  readonly changedAtStep: number
  /**
   * A branch whose first `steps` steps equal this branch's, so that they need not be recorded again. It is either the
   * parent or an older version of this branch with fewer actions. Undefined if no steps can be reused.
   */
  readonly past: { readonly branch: Branch; readonly steps: number } | undefined
}

type AnyRecorder = Recorder<unknown, unknown, unknown, unknown>

/**
 * Returns the actions of a new branch: the parent's actions, followed by `intervention`. Omits the parent's user
 * actions after the fork.
 *
 * @param begun the number of scripted actions to keep. Defaults to all.
 */
export function actionsForNewBranch(parent: Scenario, intervention: ScenarioAction, begun?: number): ScenarioAction[] {
  return [...actionsBeforeStep(parent, intervention.at_step ?? 0, begun), intervention]
}

function startsAlike(
  protocol: AnyProtocol,
  scenario: Scenario,
  { recording, cursor }: RecordingBranchPoint<unknown>,
): boolean {
  const run = new ScenarioRun(protocol, scenario)
  const { kernel } = run
  const hasReached = (step: number) => {
    run.toEnd(step)
    const { addresses, now_us } = recording.frame(step)
    return areEqualAsJson([kernel.steps, kernel.now_us, kernel.addresses], [step, now_us, addresses])
  }
  const start = recording.frame(0)
  return (
    areEqualAsJson(scenario.config, recording.config) &&
    hasReached(0) &&
    start.addresses.every((node) => areEqualAsJson(kernel.state(node), start.state(node))) &&
    hasReached(cursor)
  )
}

/**
 * The alternative runs of one scenario. Each user action in the middle of a run creates a branch, and all branches are
 * kept. A branch is fully defined by its scenario and is recorded when it is first shown.
 */
export class BranchTree {
  readonly branches: readonly Branch[]
  readonly #protocol: AnyProtocol
  /**
   * The recorder of each branch. The key is the branch object and not its id, so that an older version of a branch
   * keeps its own recorder. Undo can then show that version without recording it again.
   */
  readonly #recorders: WeakMap<Branch, AnyRecorder>

  private constructor(protocol: AnyProtocol, branches: readonly Branch[], recorders: WeakMap<Branch, AnyRecorder>) {
    this.#protocol = protocol
    this.branches = branches
    this.#recorders = recorders
  }

  /**
   * Returns a tree with only one run, which reuses the first steps of another run's recording if both start alike. A
   * later action can change the start of a run, such as the nodes that exist.
   */
  static continuing(protocol: AnyProtocol, scenario: Scenario, past: RecordingBranchPoint<unknown>): BranchTree {
    const tree = BranchTree.of(protocol, scenario)
    if (startsAlike(protocol, scenario, past))
      tree.#recorders.set(tree.branch(0), new Recorder(protocol, scenario, past))
    return tree
  }

  /** Creates a tree that contains only the original run. */
  static of(protocol: AnyProtocol, scenario: Scenario): BranchTree {
    const trunk = { id: 0, origin: undefined, scenario, changedAtStep: Infinity, past: undefined }
    return new BranchTree(protocol, [trunk], new WeakMap())
  }

  /**
   * Returns a tree with one more branch, which gets the highest id. Throws a RangeError if the parent does not exist.
   */
  addBranch(origin: BranchDefinition): BranchTree {
    const parent = this.branch(origin.parent)
    const { action, later = [], way, scriptLength = Infinity } = origin
    const actions = omitEndOfScript(
      [...actionsForNewBranch(parent.scenario, action, way?.begun), ...later],
      scriptLength,
    )
    const { choices, until_ms } = way ?? {}
    const scenario = { ...parent.scenario, actions, ...(choices && { choices }), ...(until_ms && { until_ms }) }
    const changedAtStep = Math.min(parent.changedAtStep, way === undefined ? (action.at_step ?? 0) + 1 : 0)
    const branch: Branch = {
      id: this.branches.length,
      origin,
      scenario: markScenarioChangedAtStep(scenario, changedAtStep),
      changedAtStep,
      // A counterexample cannot reuse the parent's steps. It omits some of the scenario's actions, and that can change
      // which nodes exist from the start.
      past: way === undefined ? { branch: parent, steps: action.at_step ?? 0 } : undefined,
    }
    return this.#with([...this.branches, branch])
  }

  /** Returns a tree in which `actions` are appended to a branch. Throws a RangeError for the original run. */
  extend(id: BranchId, actions: readonly ScenarioAction[]): BranchTree {
    const before = this.branch(id)
    if (before.origin === undefined)
      throw new RangeError('Cannot add actions to the original run. Edit the scenario instead.')
    const extended: Branch = {
      ...before,
      origin: { ...before.origin, later: [...(before.origin.later ?? []), ...actions] },
      scenario: { ...before.scenario, actions: [...before.scenario.actions, ...actions] },
      past: { branch: before, steps: actions[0]?.at_step ?? 0 },
    }
    return this.#with(this.branches.map((branch) => (branch.id === id ? extended : branch)))
  }

  branch(id: BranchId): Branch {
    const branch = this.branches[id]
    if (branch === undefined) throw new RangeError(`There is no run with the ID ${id}`)
    return branch
  }

  /** The origins of all branches except the original run. */
  get origins(): readonly BranchDefinition[] {
    return this.branches.flatMap(({ origin }) => origin ?? [])
  }

  /** Returns the recorder of a branch. Reuses the parent's steps if the parent is recorded up to the fork. */
  recorder(id: BranchId): AnyRecorder {
    const branch = this.branch(id)
    const known = this.#recorders.get(branch)
    if (known !== undefined) return known
    const { past, scenario } = branch
    const recording = past && this.#recorders.get(past.branch)?.recording
    const cursor = past?.steps ?? 0
    const fork = recording !== undefined && recording.length >= cursor ? { recording, cursor } : undefined
    const recorder = new Recorder(this.#protocol, scenario, fork)
    this.#recorders.set(branch, recorder)
    return recorder
  }

  /** Returns the recording of a branch, or undefined if the branch has not been shown yet. */
  recording(id: BranchId): Recording | undefined {
    return this.#recorders.get(this.branch(id))?.recording
  }

  /**
   * Returns the same branches without their recordings, to free memory. Each branch is recorded again when it is shown.
   */
  withoutRecordings(): BranchTree {
    return new BranchTree(this.#protocol, this.branches, new WeakMap())
  }

  /** Returns the same branches with transformed scenarios, for display only. The result must not be recorded. */
  mapScenarios(transform: (scenario: Scenario) => Scenario): BranchTree {
    return this.#with(this.branches.map((branch) => ({ ...branch, scenario: transform(branch.scenario) })))
  }

  #with(branches: readonly Branch[]): BranchTree {
    return new BranchTree(this.#protocol, branches, this.#recorders)
  }
}
