import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import type { DraggableItem } from '../../../store/dragStore.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showErrorNotice, useNotices } from '../../../store/notices.ts'
import { DragPreviewLabel } from '../../../ui/stage/drag/DragGhost.tsx'
import type { DragBehavior } from '../../../ui/stage/drag/dragBehavior.ts'
import { findOffersOpenToUser } from '../model/openOffers.ts'
import { findMesosAgentAt, type MesosScene } from '../scene.ts'
import type { MesosFrame } from '../typedRun.ts'
import { getDraftPlacements, previewTaskPlacement, type UnsentOfferAnswer } from './draft.ts'
import { createTaskLabeler, narrateTaskPlacement } from './narration.ts'
import { placeWaitingTasks } from './placeTask.ts'

interface TaskDragInput {
  readonly frame: MesosFrame
  readonly scene: MesosScene
  readonly draft: UnsentOfferAnswer | undefined
  readonly canBuild: boolean
}

/** Drags a waiting task onto an agent. A drop elsewhere takes the task out of the unsent answer. */
export function createTaskDragBehavior(
  item: DraggableItem,
  { frame, scene, draft, canBuild }: TaskDragInput,
): DragBehavior<string | undefined> | undefined {
  const [framework, task = ''] = 'grip' in item ? item.grip.split('/') : []
  const answer = findOffersOpenToUser(frame).find((offer) => offer.framework === framework)
  if (!answer?.waiting.some(([name]) => name === task)) return undefined
  const { [task]: _, ...others } = getDraftPlacements(draft, answer)
  const labelOf = createTaskLabeler(frame, answer.framework)
  const fitsOn = (agent: string) => previewTaskPlacement(answer, others, task, agent).isPossible
  const { agentNames, layout } = scene
  return {
    title: `Place task ${labelOf(task)}`,
    start: agentNames[0],
    targetAt: ({ to }) => findMesosAgentAt(scene, to),
    adjacentTarget: (agent, side) => agentNames[agentNames.indexOf(agent ?? '') + side] ?? agent,
    preview(agent, pointer) {
      const description = narrateTaskPlacement(answer, others, task, agent, labelOf)
      const isRefused = agent !== undefined && !fitsOn(agent)
      const at = pointer ?? rectCenter(layout.agents.find(({ name }) => name === agent)?.box ?? layout.agentArea)
      const outlines = layout.agents.map(
        ({ name, box }) =>
          (name === agent || fitsOn(name)) && (
            <rect
              key={name}
              {...padRect(box, 3)}
              rx={12}
              {...paintLine(fitsOn(name) ? 'changed' : 'failed', name === agent ? 3.5 : 2)}
              strokeDasharray={name === agent ? undefined : '7 4'}
            />
          ),
      )
      return {
        description,
        actions: [],
        ghost: (
          <>
            {outlines}
            <DragPreviewLabel at={at} text={labelOf(task)} isLost={isRefused} />
          </>
        ),
        onDrop() {
          useNotices.getState().clearStepNotices()
          if (isRefused)
            showErrorNotice('The task does not fit', [sentenceToText(description)], NOTICE_UNTIL_STEP_CHANGES)
          else placeWaitingTasks(answer, agent === undefined ? others : { ...others, [task]: agent }, canBuild)
        },
      }
    },
  }
}
