import { changeSegment, errorSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { candidates } from '../master/book.ts'
import { freeFor, openOffer } from '../master/offering.ts'
import { type MesosContext, shortList } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { fits, sum, words } from '../resources.ts'
import type { Launch, MasterState } from '../state.ts'
import { theMaster } from '../subjects.ts'

/**
 * The ID of a milestone names only this many frameworks. Stored key steps contain the ID, so this number must never
 * change.
 */
const FRAMEWORKS_IN_MILESTONE = 3

// Omega (Schwarzkopf et al., EuroSys 2013, section 3.4): a scheduler copies the cell state, places tasks on its copy,
// and commits. The master accepts each task that still fits. The other tasks are conflicts, which the scheduler
// retries.

/**
 * Sends a copy of all free resources to every framework that wants resources and is not already deciding. Nothing is
 * locked.
 */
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
    says: say`${theMaster(ctx.self)} shows ${changeSegment('all free resources')} to ${shortList(shown)} without locking them`,
    milestone: milestones.shareState(shown.length, ...shown.slice(0, FRAMEWORKS_IN_MILESTONE)),
  })
  return true
}

/** Returns whether the task fits the agent's current free resources, which may differ from the scheduler's copy. */
export function isStillFree(m: MasterState, launch: Launch): boolean {
  const agent = m.agents[launch.agent]
  return agent?.state === 'active' && fits(launch, agent.free)
}

/** Tells a framework which of its tasks were rejected because their resources were no longer free. */
export function tellConflicts(framework: string, offer: number, refused: readonly Launch[], ctx: MesosContext): void {
  if (refused.length === 0) return
  ctx.send(framework, { kind: 'conflict', offer, tasks: refused.map(({ task }) => task) })
  ctx.announce?.({
    line: 'accept.conflict',
    value: shortList(refused.map(({ task }) => task)),
    outcome: true,
    sends: say`reports ${errorSegment(conflictWords(refused))} to ${nodeSegment(framework)}`,
    milestone: milestones.conflict(framework),
  })
}

const conflictWords = (refused: readonly Launch[]) =>
  refused.length === 1 ? `a conflict on agent ${refused[0]?.agent}` : `${refused.length} conflicts`
