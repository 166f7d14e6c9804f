import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import type { FrameworkState, MesosMasterState, MesosState } from '../../../protocols/mesos/state.ts'
import type { FrameFocus } from '../../../scene/focus.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import { WORDS } from '../four/architectures.ts'
import { type Identity, identitiesOf } from '../identity.ts'
import { heldOffers } from '../picture/answers.ts'
import { standingsBefore } from '../picture/standings.ts'
import { frameworkWords } from '../words.ts'
import { type AgentMark, agentMarks } from './agentMarks.ts'
import { capsules, countBurst } from './capsules.ts'
import type { StageLayout } from './layout.ts'
import { type ShareTable, shareTable } from './shareTable.ts'
import { type TicketMark, ticketMarks } from './tickets.ts'

export interface FrameworkMark {
  readonly name: string
  readonly identity: Identity
  readonly box: PixelRect
  readonly words: string
  readonly status: 'member' | 'joining' | 'down'
  readonly active: boolean
  readonly selected: boolean
}

/** A framework's row in the master's box. */
export interface ShareRow {
  readonly identity: Identity
  /** The filled fraction of the bar, from 0 to 1. */
  readonly share: number
  readonly words: string
  /** The text before the last step. Undefined if the step did not change it. */
  readonly before: string | undefined
  readonly picked: boolean
}

export interface MesosMarks {
  readonly frameworks: readonly FrameworkMark[]
  readonly agents: readonly AgentMark[]
  readonly rows: readonly ShareRow[]
  /** The number of frameworks that do not fit in the master's box. */
  readonly moreRows: number
  readonly shareTable: ShareTable | undefined
  /** The caption that names the allocation module or the scheduler architecture. */
  readonly scheduling: string
  /** The caption without its prefix, for a narrow box. */
  readonly shortScheduling: string
  /** The leading master. */
  readonly master: {
    readonly name: string
    readonly active: boolean
    readonly selected: boolean
    readonly down: boolean
  }
  readonly tickets: readonly TicketMark[]
  readonly messages: readonly DrawnMessage[]
  /** The number of messages to and from agents, if there are too many to draw; otherwise 0. */
  readonly undrawnMessages: number
}

/** Returns everything that the stage draws for a frame. */
export function mesosMarks(
  frame: Frame<unknown>,
  focus: FrameFocus,
  layout: StageLayout,
  selected: Address | undefined,
  layers: { readonly files: boolean },
): MesosMarks {
  const world = frame as World<MesosState>
  const leader = mesosLeaderOf(world)
  const master = world.state(leader) as MesosMasterState
  const identities = identitiesOf(world)
  const inFocus = new Set<Address>(focus.nodes)
  const tickets = ticketMarks(frame, layout)
  const rows = shareRows(master, focus, identities)
  const shortScheduling =
    master.scheduler === undefined
      ? ALLOCATION_MODULES[master.allocator].title
      : WORDS[master.scheduler.kind].nameInSentence
  return {
    frameworks: [...layout.frameworks].map(([name, box]) => {
      const state = world.state(name) as FrameworkState
      const isDown = world.status(name) !== 'up'
      return {
        name,
        identity: identities.get(name) as Identity,
        box,
        words: frameworkWords(state, heldOffers(world, name), identities.get(name) as Identity),
        status: isDown ? 'down' : master.frameworks[name] === undefined ? 'joining' : 'member',
        active: inFocus.has(name),
        selected: name === selected,
      }
    }),
    agents: agentMarks(frame, focus, layout, identities, selected, layers.files),
    rows: withPicked(rows, layout.rows),
    moreRows: Math.max(0, rows.length - layout.rows),
    shareTable: layout.shareTable && shareTable(master, identities),
    scheduling: master.scheduler === undefined ? `Allocation module: ${shortScheduling}` : shortScheduling,
    shortScheduling,
    master: {
      name: leader,
      active: inFocus.has(leader),
      selected: selected === leader,
      down: world.status(leader) !== 'up',
    },
    tickets,
    messages: capsules(frame, layout, new Set(tickets.map(({ message }) => message))),
    undrawnMessages: countBurst(frame, layout),
  }
}

/** Returns the first `maxRows` rows, making sure that the picked framework is among them. */
function withPicked(rows: readonly ShareRow[], most: number): readonly ShareRow[] {
  const picked = rows.findIndex((row) => row.picked)
  return picked < most ? rows.slice(0, most) : [...rows.slice(0, most - 1), rows[picked] as ShareRow]
}

/**
 * Returns each framework's current share according to the allocation module. The framework with the latest open offer
 * is marked as picked.
 */
function shareRows(master: MesosMasterState, focus: FrameFocus, identities: ReadonlyMap<string, Identity>): ShareRow[] {
  const module = ALLOCATION_MODULES[master.allocator]
  const picked = master.offers.at(-1)?.framework
  const turn = new Map(rankFrameworks(master).map((standing) => [standing.framework, standing]))
  const old = new Map(standingsBefore(master, focus).map((standing) => [standing.framework, standing]))
  // Use registration order, so that rows keep their positions when shares change.
  return Object.keys(master.frameworks).flatMap((name) => {
    const standing = turn.get(name)
    const identity = identities.get(name)
    if (standing === undefined || identity === undefined) return []
    const share = master.allocator === 'priority' ? standing.dominant : Math.min(1, standing.figure)
    const was = old.get(name)
    const before = was === undefined ? undefined : module.formatSortKey(was.figure)
    const now = module.formatSortKey(standing.figure)
    return [{ identity, share, words: now, before: before === now ? undefined : before, picked: name === picked }]
  })
}
