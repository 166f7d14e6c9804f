import type { LiveWorld } from '../../engine/kernel/world.ts'
import { bookOf } from './leader.ts'
import { NOTHING, type Resources } from './resources.ts'
import {
  hasAny,
  hasNotRun,
  isOverloaded,
  itselfOf,
  offeredOf,
  type Standings,
  standingOf,
  survey,
} from './standings.ts'
import type { FrameworkState, MasterState, MesosState } from './state.ts'

/**
 * Tracks incrementally which nodes violate the invariants. After a step, it checks only the node that ran and the
 * agents whose entries changed at the master. States must be immutable, because an object with the same identity is not
 * checked again.
 */
export class ClusterInMotion implements Standings {
  hasAgents: boolean
  hasTasks: boolean
  readonly overloaded: Set<string>
  readonly unbalanced: Set<string>
  readonly offeredTwice: Set<string>
  readonly unlikeBook: Set<string>
  readonly waiting: Set<string>
  readonly #world: LiveWorld<MesosState>
  #steps: number
  #book: MasterState
  #offered: ReadonlyMap<string, Resources>
  /** For each framework, the task that was most recently found to have never run. */
  readonly #unrun = new Map<string, string>()

  constructor(world: LiveWorld<MesosState>) {
    this.#world = world
    this.#steps = world.steps
    this.#book = bookOf(world)
    this.#offered = offeredOf(this.#book)
    const { hasAgents, hasTasks, overloaded, unbalanced, offeredTwice, unlikeBook, waiting } = survey(world)
    this.hasAgents = hasAgents
    this.hasTasks = hasTasks
    this.overloaded = new Set(overloaded)
    this.unbalanced = new Set(unbalanced)
    this.offeredTwice = new Set(offeredTwice)
    this.unlikeBook = new Set(unlikeBook)
    this.waiting = new Set(waiting)
  }

  /** Checks the nodes that have changed since the last call. */
  keepUp(): void {
    const touched = this.#world.touchedSince(this.#steps)
    this.#steps = this.#world.steps
    /** Agents whose checks against the master's allocation state may have a different result now. */
    const agents = new Set<string>()
    for (const address of touched) {
      const name = String(address)
      const state = this.#world.state(address)
      const isLive = this.#world.status(address) === 'up'
      if (state?.role === 'agent') {
        agents.add(name)
        put(this.overloaded, name, isLive && isOverloaded(state))
      }
      if (state?.role !== 'framework') continue
      put(this.waiting, name, isLive && this.#waits(name, state.tasks))
      this.hasTasks ||= hasAny(state.tasks)
    }
    this.#compareBook(agents)
    for (const name of agents) this.#judge(name)
  }

  /** Adds to `agents` each agent whose entry at the master, or whose resources in open offers, may have changed. */
  #compareBook(agents: Set<string>): void {
    const before = this.#book
    const now = bookOf(this.#world)
    if (now === before) return
    this.#book = now
    if (now.agents !== before.agents) {
      this.hasAgents = hasAny(now.agents)
      for (const name of Object.keys(now.agents)) if (now.agents[name] !== before.agents[name]) agents.add(name)
      // A new leader may not have entries for these agents yet.
      if (now.epoch !== before.epoch) for (const name in before.agents) agents.add(name)
    }
    if (now.offers !== before.offers) {
      for (const name of this.#offered.keys()) agents.add(name)
      this.#offered = offeredOf(now)
      for (const name of this.#offered.keys()) agents.add(name)
    }
  }

  #judge(name: string): void {
    const entry = this.#book.agents[name]
    const standing =
      entry?.state === 'active'
        ? standingOf(entry, this.#offered.get(name) ?? NOTHING, itselfOf(this.#world, name, entry))
        : undefined
    put(this.unbalanced, name, standing?.isBalanced === false)
    put(this.offeredTwice, name, standing?.isOfferedOnce === false)
    put(this.unlikeBook, name, standing?.isLikeBook === false)
  }

  /**
   * Returns whether a framework has a task that has never run. Searches again only after the task found last time has
   * run.
   */
  #waits(framework: string, tasks: FrameworkState['tasks']): boolean {
    const known = this.#unrun.get(framework)
    if (known !== undefined && hasNotRun(tasks[known]?.state)) return true
    for (const name in tasks) {
      if (!hasNotRun(tasks[name]?.state)) continue
      this.#unrun.set(framework, name)
      return true
    }
    this.#unrun.delete(framework)
    return false
  }
}

function put(names: Set<string>, name: string, belongs: boolean): void {
  if (belongs) names.add(name)
  else names.delete(name)
}
