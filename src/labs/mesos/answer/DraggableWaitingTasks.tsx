import { flushSync } from 'react-dom'
import type { FrameworkTask } from '../../../protocols/mesos/state.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ResourceCells } from '../components/ResourceCells.tsx'
import { type ResourceCellScale, widthOfResourceCells } from '../layout/resourceCells.ts'
import type { FrameworkStyle } from '../model/frameworkStyle.ts'
import type { OfferAwaitingUser } from '../model/openOffers.ts'
import { formatResourcesInWords } from '../text.ts'
import {
  editUnsentOfferAnswer,
  findAgentsWithRoomForTask,
  getUnusedOfferedResources,
  getWaitingTask,
  type OfferAnswerEditorPartProps,
  previewPlacementOfDraggedTask,
  type UnsentOfferAnswer,
} from './draft.ts'
import styles from './OfferAnswerEditor.module.css'

import type { useTaskDrag } from './useTaskDrag.ts'

/** The maximum number of unplaced tasks to show. More appear as these are placed. */
const MAX_TASKS = 24
/** The maximum height of a task's cells. */
const MAX_CELLS_HEIGHT = 56

/** The settings with which a task's cells are drawn. */
interface TaskAppearance {
  identity: FrameworkStyle
  /** Undefined until the agents have been laid out. */
  scale: ResourceCellScale | undefined
}

interface WaitingTaskTrayProps extends OfferAnswerEditorPartProps, TaskAppearance {
  zoom: number
  drag: ReturnType<typeof useTaskDrag>
  onPlaceRemaining(): void
}

/** Shows the waiting tasks. The user picks a task here and places it on an agent. */
export function DraggableWaitingTasks({
  answer,
  draft,
  labelOf,
  zoom,
  drag,
  onPlaceRemaining,
  ...appearance
}: WaitingTaskTrayProps) {
  const { places, held } = draft
  // In a lecture's task, the student must find the placement.
  const isTask = useLectureTask() !== undefined
  const placed = Object.keys(places).length
  const shown = answer.waiting.slice(0, MAX_TASKS + placed)
  const more = answer.waiting.length - shown.length
  const left = getUnusedOfferedResources(answer, places)
  const canPlaceMore = answer.waiting.some(
    ([name, task]) => places[name] === undefined && findAgentsWithRoomForTask(task, left).length > 0,
  )
  return (
    <div className={styles.tray}>
      <div className={styles.trayHead}>
        <h2>Your tasks</h2>
        <p>Drag a task onto an agent, or click one, then the other.</p>
        {!isTask && (
          <Button weight="quiet" disabled={!canPlaceMore} onClick={onPlaceRemaining}>
            Place automatically
          </Button>
        )}
      </div>
      <ul className={styles.tasks}>
        {shown.map(([name, task]) => (
          <li key={name}>
            <button
              type="button"
              className={styles.task}
              data-task={name}
              data-placed={places[name]}
              aria-pressed={held === name}
              {...drag.handlersOf(name)}
              onClick={({ currentTarget, detail }) => {
                const { [name]: _, ...others } = places
                flushSync(() =>
                  editUnsentOfferAnswer({ places: others, held: held === name ? undefined : name, over: undefined }),
                )
                // After a keyboard click, move the focus to the first agent on which the task fits.
                if (detail === 0)
                  currentTarget.closest('section')?.querySelector<HTMLElement>('[data-fits="true"]')?.focus()
              }}
            >
              {/* The height is fixed, because the cells are scaled like the agents, which get the remaining height. */}
              <span className={styles.cells} style={{ zoom, height: MAX_CELLS_HEIGHT + 14 }}>
                <span className={styles.place}>
                  <WaitingTaskCells task={task} {...appearance} />
                </span>
              </span>
              <span className={styles.about}>
                <b>{labelOf(name)}</b>
                <span className="visually-hidden">{name}</span>
                {formatResourcesInWords(task)}
                <small>{describePlacement(answer, draft, name, findAgentsWithRoomForTask(task, left))}</small>
              </span>
            </button>
          </li>
        ))}
        {more > 0 && <li className={styles.more}>{more} more waiting</li>}
      </ul>
    </div>
  )
}

/** Returns a hint about where a task is placed or could be placed. `agents` are the agents on which the task fits. */
function describePlacement(
  answer: OfferAwaitingUser,
  draft: UnsentOfferAnswer,
  name: string,
  agents: readonly string[],
) {
  const agent = draft.places[name]
  if (agent !== undefined) return `on ${agent}`
  if (agents.length === 0) return 'fits on no agent'
  if (previewPlacementOfDraggedTask(answer, draft)?.stranded.includes(name))
    return (
      <mark>
        fits on <s>{agents.length === 1 ? agents[0] : `${agents.length} agents`}</s> → none
      </mark>
    )
  const { prefers } = getWaitingTask(answer, name)
  return prefers.length > 0 ? `input on ${prefers.join(', ')}` : ''
}

/** Draws a task on its own, with cells as wide as the agents' cells. */
export function WaitingTaskCells({ task, identity, scale }: TaskAppearance & { task: FrameworkTask }) {
  if (scale === undefined) return null
  const pitch = Math.min(scale.pitch, MAX_CELLS_HEIGHT / scale.rows.length)
  return (
    <svg width={widthOfResourceCells(scale, task)} height={pitch * scale.rows.length} aria-hidden="true">
      <ResourceCells
        x={1.5}
        y={0}
        groups={[{ id: 'task', use: 'task', amount: task, identity }]}
        scale={{ ...scale, pitch }}
      />
    </svg>
  )
}
