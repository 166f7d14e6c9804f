import { flushSync } from 'react-dom'
import {
  formatResourcesWithoutBrackets,
  nonzeroResourceKinds,
  type ResourceKind,
  resourceAmount,
} from '../../../protocols/mesos/resources.ts'
import type { FrameworkTask } from '../../../protocols/mesos/state.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ResourceBarSegmentView } from '../components/AgentResourceBars.tsx'
import type { ResourceBarSegment } from '../layout/agentShapes.ts'
import { type FrameworkStyle, formatMesosTaskLabel, getFrameworkFill } from '../model/frameworkStyle.ts'
import type { OfferAwaitingUser } from '../model/openOffers.ts'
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
import type { ResourceBarScale } from './previewShapes.ts'
import type { useTaskDrag } from './useTaskDrag.ts'

/** The maximum number of unplaced tasks to show. More appear as these are placed. */
const MAX_TASKS = 24
/** The dimensions of a task's resource bars in pixels. `most` is the maximum height of a bar. */
const BAR = { width: 30, most: 66, gap: 6 } as const

/** The settings with which a task's bars are drawn. */
interface TaskAppearance {
  identity: FrameworkStyle
  scale: ResourceBarScale
  zoom: number
}

interface WaitingTaskTrayProps extends OfferAnswerEditorPartProps, TaskAppearance {
  drag: ReturnType<typeof useTaskDrag>
  onPlaceRemaining(): void
}

/** Shows the waiting tasks. The user picks a task here and places it on an agent. */
export function DraggableWaitingTasks({
  answer,
  draft,
  labelOf,
  drag,
  onPlaceRemaining,
  ...appearance
}: WaitingTaskTrayProps) {
  const { places, held } = draft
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
        <Button weight="quiet" disabled={!canPlaceMore} onClick={onPlaceRemaining}>
          Place automatically
        </Button>
      </div>
      <ul className={styles.tasks}>
        {shown.map(([name, task]) => (
          <li key={name}>
            <button
              type="button"
              className={styles.task}
              // Use a fixed height to avoid a circular dependency: the bars are scaled like the agents above, and the
              // agents' scale depends on the height of this row.
              style={{ height: BAR.most * appearance.zoom + 14 }}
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
              <span className={styles.place}>
                <TaskResourceBars name={name} task={task} {...appearance} />
              </span>
              <span className={styles.about}>
                <b>{labelOf(name)}</b>
                <span className="visually-hidden">{name}</span>
                {formatResourcesWithoutBrackets(task)}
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

/** Draws a task on its own, with one bar per resource at the same scale as the agents' bars. */
export function TaskResourceBars({
  name,
  task,
  identity,
  scale,
  zoom,
}: TaskAppearance & { name: string; task: FrameworkTask }) {
  const kinds = nonzeroResourceKinds(task)
  const width = BAR.width * zoom
  const heightOf = (kind: ResourceKind) =>
    Math.max(4, Math.min(BAR.most * zoom, resourceAmount(task, kind) * (scale[kind] ?? 0)))
  const fullHeight = Math.max(18, ...kinds.map(heightOf))
  return (
    <svg width={kinds.length * (width + BAR.gap) - BAR.gap} height={fullHeight} aria-hidden="true">
      {kinds.map((kind, i) => {
        const height = heightOf(kind)
        const segment: ResourceBarSegment = {
          id: `${name} ${kind}`,
          kind: 'task',
          box: { x: i * (width + BAR.gap), y: fullHeight - height, width, height },
          fill: getFrameworkFill(identity),
          label: height >= 17 ? formatMesosTaskLabel(identity, name, task.job) : '',
          staging: false,
          fresh: false,
        }
        return <ResourceBarSegmentView key={segment.id} segment={segment} zoom={zoom} large />
      })}
    </svg>
  )
}
