import { isNodeCrashed } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import { proceduresToRebuildList } from '../../protocols/chord/settings.ts'
import { successorListOf } from '../../protocols/chord/state.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { whenRunIsFullyRecorded } from '../../store/player/steppingMode.ts'
import { performActionsAndPlay } from '../../store/session/performAction.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import type { StuckRunRepairButton } from '../lab.ts'
import { editConfigAndShowLastStep } from '../showOutcome.ts'
import { listJoinedChordNodes } from './model/contacts.ts'
import type { ChordPointerName } from './model/pointerChanges.ts'
import { countNodesWithStatus } from './model/ringSnapshot.ts'
import type { ChordFrame, ChordRun } from './typedRun.ts'

/**
 * The fix is not offered for a ring with more nodes than this, because running the scenario again would take too long.
 */
const MAX_NODES = 64

/**
 * A node with only one successor pointer cannot route past a crashed successor. This fix runs the scenario again with
 * successor lists, then lets the ring repair itself while the crashed nodes stay down.
 */
export function suggestRerunWithSuccessorLists({ frame, scenario }: ChordRun): StuckRunRepairButton | undefined {
  const { successors } = scenario.config
  if (successors > 1 || scenario.goal !== undefined || frame.addresses.length > MAX_NODES) return undefined
  const isCutOff = (id: DhtId) => pointsToCrashed(frame, id, 'successor')
  if (frame.networkPartition !== undefined || !listJoinedChordNodes(frame).some(isCutOff)) return undefined
  const length = countNodesWithStatus(frame, 'crashed') + 1
  return {
    question: 'Can the ring repair itself if each node knows several successors?',
    measure: 'ring',
    label: 'Repair with successor lists',
    run: () => repair(length),
  }
}

function repair(successors: number): void {
  const before = getRunOfMainSession()?.tree
  editConfigAndShowLastStep<ChordConfig>('the successor list', { successors })
  const edited = getRunOfMainSession()?.tree
  if (edited === before) return
  void whenRunIsFullyRecorded((opened) => opened.tree === edited && stabilizeAtEnd(opened as ChordRun))
}

function stabilizeAtEnd({ recording, length, scenario }: ChordRun): void {
  const actions = repairActions(recording.frame(length), scenario.config)
  performActionsAndPlay(actions)
}

/**
 * Returns the actions that repair the ring after a crash. Only nodes with something to correct run stabilize(), so the
 * run ends when the ring is repaired. They go counterclockwise, because each node builds its successor list from its
 * successor's list, which must be repaired first.
 */
function repairActions(frame: ChordFrame, config: ChordConfig): ScenarioAction[] {
  const members = listJoinedChordNodes(frame)
  const stateOf = (node: DhtId) => frame.state(node) as ChordState
  const isOutdated = (node: DhtId, i: number) => {
    const next = (distance: number) => members[(i + distance + 1) % members.length] as DhtId
    return stateOf(next(0)).predecessor !== node || successorListOf(stateOf(node)).some((id, j) => id !== next(j))
  }
  const nodes = members.filter(isOutdated).toReversed()
  const precedesCorrectNode = (node: DhtId) =>
    !nodes.includes(members[members.indexOf(node) + 1] ?? (members[0] as DhtId))
  const first = nodes.findIndex(
    nodes.length < members.length ? precedesCorrectNode : (node) => pointsToCrashed(frame, node, 'successor'),
  )
  const inOrder = [...nodes.slice(first), ...nodes.slice(0, first)]
  const atAffected = (pointer: ChordPointerName, verb: string): ScenarioAction[] =>
    members.filter((node) => pointsToCrashed(frame, node, pointer)).map((node) => ({ do: verb, node }))
  return [
    ...atAffected('predecessor', 'checkPredecessor'),
    // In the paper's version, stabilize() does not skip a dead successor.
    ...(config.variant === 'paper' ? atAffected('successor', 'update') : []),
    ...inOrder.flatMap((node) => proceduresToRebuildList(config).map((verb) => ({ do: verb, node }))),
  ]
}

function pointsToCrashed(frame: ChordFrame, node: DhtId, pointer: ChordPointerName): boolean {
  const target = (frame.state(node) as ChordState)[pointer]
  return target !== null && isNodeCrashed(frame, target)
}
