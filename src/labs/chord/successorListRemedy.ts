import { isNodeCrashed } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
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
 * Returns the actions that repair the ring after a crash, mainly one stabilize() per node. The round starts at a
 * crashed node's predecessor. It goes counterclockwise, because each node builds its successor list from its
 * successor's list, which must be repaired first.
 */
function repairActions(frame: ChordFrame, { variant }: ChordConfig): ScenarioAction[] {
  const nodes = listJoinedChordNodes(frame).toReversed()
  const first = nodes.findIndex((node) => pointsToCrashed(frame, node, 'successor'))
  const inOrder = [...nodes.slice(first), ...nodes.slice(0, first)]
  const atAffected = (pointer: ChordPointerName, verb: string): ScenarioAction[] =>
    inOrder.filter((node) => pointsToCrashed(frame, node, pointer)).map((node) => ({ do: verb, node }))
  return [
    ...atAffected('predecessor', 'checkPredecessor'),
    // In the paper's version, stabilize() does not skip a dead successor.
    ...(variant === 'paper' ? atAffected('successor', 'update') : []),
    ...inOrder.map((node) => ({ do: 'stabilize', node })),
  ]
}

function pointsToCrashed(frame: ChordFrame, node: DhtId, pointer: ChordPointerName): boolean {
  const target = (frame.state(node) as ChordState)[pointer]
  return target !== null && isNodeCrashed(frame, target)
}
