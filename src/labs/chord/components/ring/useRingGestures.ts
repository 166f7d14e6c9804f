import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import type { SceneInput } from '../../../../scene/sceneInput.ts'
import { useDragStore } from '../../../../store/dragStore.ts'
import { useLectureTask } from '../../../../store/presentedStop.ts'
import { validateChallengeActions } from '../../../../store/session/allowedMoves.ts'
import type { DragBehavior } from '../../../../ui/stage/drag/dragBehavior.ts'
import { suggestFreeIdentifier } from '../../../dht/DhtActionBar.tsx'
import { layOutKeyHandle } from '../../layout/gestureShapes.ts'
import { listJoinedChordNodes } from '../../model/contacts.ts'
import { canJoinStabilize, createAddNodeAction, findLookupToVary } from '../../model/ringGestures.ts'
import type { ChordScene } from '../../scene.ts'
import type { ChordRun } from '../../typedRun.ts'
import { createKeyDragBehavior, KEY_GRIP } from './keyDrag.tsx'
import { type AddNodeActionFinder, createNewNodeDragBehavior, NEW_NODE_GRIP } from './newNode.tsx'
import type { RingKeyboardHandle } from './RingKeyboardHandles.tsx'

type GestureInput = Pick<SceneInput, 'canEdit' | 'canBuild' | 'canExplore' | 'canInspect' | 'isAnimating'>

/** Decides where the user can add a node and whether a key has a handle. A task offers only its allowed moves. */
export function useRingGestures(opened: ChordRun, { shapes, toggles }: ChordScene, input: GestureInput) {
  const { frame, scenario } = opened
  const isTask = useLectureTask() !== undefined
  const isKeyDragged = useDragStore(({ item }) => item !== undefined && 'grip' in item && item.grip === KEY_GRIP)
  const canEdit = input.canEdit && !toggles.table

  const findAddAction: AddNodeActionFinder = (id) => {
    if (!canEdit || frame.status(id) !== undefined) return undefined
    const action = createAddNodeAction(frame, id, !scenario.config.autoRepair && canJoinStabilize(scenario, isTask))
    return validateChallengeActions(opened, [action]).length === 0 ? action : undefined
  }
  const freeId: DhtId = suggestFreeIdentifier(frame, listJoinedChordNodes(frame), 2 ** scenario.config.bits)

  const lookup = canEdit ? findLookupToVary(frame, scenario.config.bits) : undefined
  // In a lesson, a key has a handle only while the run is about that key.
  const isAboutKey =
    input.canBuild || shapes.keys.some(({ key, tone }) => key === lookup?.key && tone === 'target') || isKeyDragged
  const hasCaption = !input.isAnimating && (input.canBuild || (input.canExplore && frame.next === undefined))
  const keyHandle =
    lookup && isAboutKey && validateChallengeActions(opened, [lookup]).length === 0
      ? layOutKeyHandle(shapes, lookup.key, hasCaption ? (input.canInspect ? 'hint' : 'name') : 'none')
      : undefined

  const keyboardHandles: RingKeyboardHandle[] = []
  if (keyHandle) keyboardHandles.push({ grip: KEY_GRIP, label: 'Move the key along the ring', at: keyHandle.at })
  if (findAddAction(freeId)) {
    const at = ringPointAtId(shapes.viewport.layout, freeId)
    keyboardHandles.push({ grip: NEW_NODE_GRIP, label: 'Place a new node on the ring', at })
  }

  function getGripBehavior(grip: string): DragBehavior | undefined {
    if (grip === NEW_NODE_GRIP) return createNewNodeDragBehavior(shapes, freeId, findAddAction)
    return lookup && keyHandle && createKeyDragBehavior(shapes, frame, scenario, lookup)
  }
  return { findAddAction, lookup, keyHandle, isKeyDragged, keyboardHandles, getGripBehavior }
}
