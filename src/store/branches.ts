import { Recorder } from '../engine/record/recorder.ts'
import type { Recording } from '../engine/record/recording.ts'
import { type Action, actionsUpTo, type Scenario } from '../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../protocols/registry.ts'

/** Numbers the branches of a tree; 0 is the scenario as it was opened. */
export type BranchId = number

/** What makes a branch: an intervention, right after a step of another branch. */
export interface BranchOrigin {
  readonly parent: BranchId
  /** The intervention; its `at_step` is the fork. */
  readonly action: Action
  /** What was done at the end of the branch since, each at its own `at_step`. */
  readonly later?: readonly Action[]
  /** Where it goes a way that an exploration has found, in which nothing else happens. */
  readonly way?: FoundWay
}

export interface FoundWay {
  /** How many actions of the script have begun before; no other does. */
  readonly begun: number
  /** What nodes choose from the start on, where they choose. */
  readonly choices?: readonly number[]
  /** When it ends, where the scenario would end sooner. */
  readonly until_ms?: number
}

export interface Branch {
  readonly id: BranchId
  /** Undefined for the trunk. */
  readonly origin: BranchOrigin | undefined
  /** The opened scenario with every intervention that leads to this branch. */
  readonly scenario: Scenario
  /** The branch that it has its past from, as that was then, and how many steps of it; undefined: its past is its own. */
  readonly past: { readonly branch: Branch; readonly steps: number } | undefined
}

type AnyRecorder = Recorder<unknown, unknown, unknown, unknown>

/**
 * The actions of a branch: those of its parent, then the intervention. What was done by hand after the fork
 * belongs to the parent's future, which the branch does not share.
 *
 * @param begun how many actions of the script the branch has; without it, all.
 */
export function branchedActions(parent: Scenario, intervention: Action, begun?: number): Action[] {
  return [...actionsUpTo(parent, intervention.at_step ?? 0, begun), intervention]
}

/**
 * The runs that grow out of one scenario: each intervention opens a branch, and every branch is kept. A branch
 * is described by its scenario alone; it is recorded when it is first looked at.
 */
export class BranchTree {
  readonly branches: readonly Branch[]
  readonly #protocol: AnyProtocol
  /** Of every version of a branch: what is undone need not be recorded again. */
  readonly #recorders: WeakMap<Branch, AnyRecorder>

  private constructor(protocol: AnyProtocol, branches: readonly Branch[], recorders: WeakMap<Branch, AnyRecorder>) {
    this.#protocol = protocol
    this.branches = branches
    this.#recorders = recorders
  }

  /** A tree that is only a trunk. */
  static of(protocol: AnyProtocol, scenario: Scenario): BranchTree {
    const trunk = { id: 0, origin: undefined, scenario, past: undefined }
    return new BranchTree(protocol, [trunk], new WeakMap())
  }

  /** A tree with one more branch; its id is the last. Throws a RangeError when there is no such parent. */
  grow(origin: BranchOrigin): BranchTree {
    const parent = this.branch(origin.parent)
    const { action, later = [], way } = origin
    const actions = [...branchedActions(parent.scenario, action, way?.begun), ...later]
    const { choices, until_ms } = way ?? {}
    const branch: Branch = {
      id: this.branches.length,
      origin,
      scenario: { ...parent.scenario, actions, ...(choices && { choices }), ...(until_ms && { until_ms }) },
      // Who takes part may follow from the script: a way that lacks some of it is recorded from its start.
      past: way === undefined ? { branch: parent, steps: action.at_step ?? 0 } : undefined,
    }
    return this.#with([...this.branches, branch])
  }

  /** A tree in which a branch goes on with what is done at its end. Throws a RangeError for the trunk. */
  extend(id: BranchId, actions: readonly Action[]): BranchTree {
    const before = this.branch(id)
    if (before.origin === undefined)
      throw new RangeError('Cannot add actions to the original run (the first branch). Edit the scenario instead.')
    const longer: Branch = {
      id,
      origin: { ...before.origin, later: [...(before.origin.later ?? []), ...actions] },
      scenario: { ...before.scenario, actions: [...before.scenario.actions, ...actions] },
      past: { branch: before, steps: actions[0]?.at_step ?? 0 },
    }
    return this.#with(this.branches.map((branch) => (branch.id === id ? longer : branch)))
  }

  branch(id: BranchId): Branch {
    const branch = this.branches[id]
    if (branch === undefined) throw new RangeError(`There is no branch ${id}`)
    return branch
  }

  /** What makes each of the branches beside the trunk. */
  get origins(): readonly BranchOrigin[] {
    return this.branches.flatMap(({ origin }) => (origin === undefined ? [] : [origin]))
  }

  /** The recorder of a branch; it shares its past with its parent when that is recorded as far as the fork. */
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

  /** The recording of a branch that has been looked at. */
  recording(id: BranchId): Recording<unknown> | undefined {
    return this.#recorders.get(this.branch(id))?.recording
  }

  /** The same branches, to be recorded anew when they are looked at: recordings take memory. */
  unrecorded(): BranchTree {
    return new BranchTree(this.#protocol, this.branches, new WeakMap())
  }

  /** The same branches for views that read their scenarios in other words. It is not to be recorded. */
  seenAs(reword: (scenario: Scenario) => Scenario): BranchTree {
    return this.#with(this.branches.map((branch) => ({ ...branch, scenario: reword(branch.scenario) })))
  }

  #with(branches: readonly Branch[]): BranchTree {
    return new BranchTree(this.#protocol, branches, this.#recorders)
  }
}
