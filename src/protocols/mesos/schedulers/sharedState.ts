import { change, node, say, wrong } from '../../../engine/kernel/role.ts'
import { candidates } from '../master/book.ts'
import { freeFor, openOffer } from '../master/offering.ts'
import { type MesosContext, shortList } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { fits, sum, words } from '../resources.ts'
import type { Launch, MasterState } from '../state.ts'
import { theMaster } from '../subjects.ts'

/** The id of a milestone names only the first frameworks. Stored key steps contain the id, so this never changes. */
const FRAMEWORKS_IN_MILESTONE = 3

// Omega (Schwarzkopf et al., EuroSys 2013, section 3.4): a scheduler copies the state of the cell, thinks, places tasks
// on its copy and commits. The master takes what still fits, task by task; the rest is a conflict and is tried again.

/** Every framework that wants resources and does not think already gets a copy of all that is free. Nothing is locked. */
export function showState(m: MasterState, ctx: MesosContext): boolean {
  const shown: string[] = []
  for (const framework of candidates(m)) {
    if (m.offers.some((copy) => copy.framework === framework)) continue
    const parts = freeFor(m, framework)
    if (parts.length === 0) continue
    openOffer(m, framework, parts, ctx)
    shown.push(framework)
    ctx.explain?.({ line: 'allocate.offer', value: words(sum(parts)) })
  }
  if (shown.length === 0) return false
  ctx.announce?.({
    line: 'allocate.send',
    value: `to ${shortList(shown)}`,
    says: say`${theMaster(ctx.self)} shows ${change('all free resources')} to ${shortList(shown)} without locking them`,
    milestone: milestones.shareState(shown.length, ...shown.slice(0, FRAMEWORKS_IN_MILESTONE)),
  })
  return true
}

/** Whether the agent has room for the task now, whatever its scheduler saw. */
export function isStillFree(m: MasterState, launch: Launch): boolean {
  const agent = m.agents[launch.agent]
  return agent?.state === 'active' && fits(launch, agent.free)
}

/** The framework learns which of its tasks came too late. */
export function tellConflicts(framework: string, offer: number, refused: readonly Launch[], ctx: MesosContext): void {
  if (refused.length === 0) return
  ctx.send(framework, { kind: 'conflict', offer, tasks: refused.map(({ task }) => task) })
  ctx.announce?.({
    line: 'accept.conflict',
    value: shortList(refused.map(({ task }) => task)),
    outcome: true,
    sends: say`reports ${wrong(conflictWords(refused))} to ${node(framework)}`,
    milestone: milestones.conflict(framework),
  })
}

const conflictWords = (refused: readonly Launch[]) =>
  refused.length === 1 ? `a conflict on agent ${refused[0]?.agent}` : `${refused.length} conflicts`
