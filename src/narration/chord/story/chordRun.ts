import type { Fact } from '../../../engine/kernel/fact.ts'
import type { Step } from '../../../engine/record/step.ts'
import { analyzeChordRing, type ChordRingAnalysis } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordAction, ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DhtStoryRules, listLatestDhtCommands, listMembershipChanges } from '../../dht/story/dhtRun.ts'
import type { FinishedRun } from '../../story/labStory.ts'

export type FinishedChordRun = FinishedRun<ChordState, ChordConfig, Fact, ChordAction>

/** The ring at the end of a run, with the history that several values need. */
export interface ChordRunSurvey extends ChordRingAnalysis {
  readonly run: FinishedChordRun
  readonly rules: DhtStoryRules
  /** The latest join of each node, the newest first. */
  readonly joins: readonly Step[]
  /** The last step in which a node joined, left, crashed or recovered. */
  readonly lastChange: Step | undefined
  /** The joining nodes that have not yet been the successor of another node. */
  readonly unfinished: ReadonlySet<DhtId>
  /** The nodes at which the ring ends. A joining node beside a closed ring is not a gap. */
  readonly gaps: readonly DhtId[]
}

export function surveyChordRun(run: FinishedChordRun, rules: DhtStoryRules): ChordRunSurvey {
  const analysis = analyzeChordRing(run.end)
  const { members, best, cycles } = analysis
  const joins = listLatestDhtCommands(run, 'join')
  const linkedAt = new Map<unknown, number>()
  for (const { node, after, index } of run.recording.steps)
    if (after && after.successor !== node) linkedAt.set(after.successor, index)
  for (const [id, successor] of best) if (id !== successor) linkedAt.set(successor, Infinity)
  const isUnfinished = ({ node, index }: Step) =>
    (linkedAt.get(node) ?? 0) < index || run.end.state(node as DhtId)?.successor === null
  const unfinished = new Set(joins.filter(isUnfinished).map(({ node }) => node as DhtId))
  const gaps = members.filter((id) => best.get(id) === null && !(cycles.length > 0 && unfinished.has(id)))
  return { ...analysis, run, rules, joins, lastChange: listMembershipChanges(run).at(-1), unfinished, gaps }
}
