import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { frameworkStateOf, type MesosWorld } from '../../../protocols/mesos/world.ts'
import { createFigureSpace } from '../../../scene/graphics/figureSpace.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { useView } from '../../../store/view.ts'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useFigureArea } from '../../../ui/stage/zoom/figureZoom.ts'
import type { ResourceCellScale } from '../layout/resourceCells.ts'
import { type FrameworkStyle, formatMesosTaskLabel, getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import type { OfferAwaitingUser } from '../model/openOffers.ts'
import { DraggableWaitingTasks, WaitingTaskCells } from './DraggableWaitingTasks.tsx'
import {
  closeOfferAnswerEditor,
  deselectWaitingTask,
  type OfferAnswerEditorPartProps,
  placeRemainingTasks,
  previewTaskPlacement,
} from './draft.ts'
import { checkPlacementConditions, formatPlacementFeedback } from './goal.ts'
import { narrateUnsentOfferAnswer } from './narration.ts'
import styles from './OfferAnswerEditor.module.css'
import { OfferAnswerSummary } from './OfferAnswerSummary.tsx'
import { OfferedAgentDropTargets } from './OfferedAgentDropTargets.tsx'
import { TaskPlacementList } from './TaskPlacementList.tsx'
import { useTaskDrag } from './useTaskDrag.ts'

/** The smallest size in figure units at which the editor draws the offered agents. A smaller editor shows a list of tasks. */
const MIN_DRAWING_SIZE = { width: 700, height: 370 } as const

/**
 * Lets the user act as the framework's scheduler, by dragging or clicking tasks onto the offered agents. The editor
 * replaces the cluster figure while it is open.
 */
export function OfferAnswerEditor({
  world,
  answer,
  draft,
}: Omit<OfferAnswerEditorPartProps, 'labelOf'> & { world: MesosWorld }) {
  const { framework, waiting } = answer
  const identity = useMemo(() => getActiveFrameworkStyles(world).get(framework) as FrameworkStyle, [world, framework])
  const sheet = useRef<HTMLElement>(null)
  const size = useElementSize(sheet)
  const { box, textScale } = useFigureArea(size)
  const space = createFigureSpace(box, textScale)
  const dragImage = useRef<HTMLDivElement>(null)
  const [scale, setScale] = useState<ResourceCellScale>()
  // A lecture's task has its own goals, and it gives its verdict only after the launch.
  const feedback = useLectureTask()
    ? undefined
    : formatPlacementFeedback(checkPlacementConditions(world, framework, draft.places))
  const say = useView((view) => view.overrideNarration)
  // While the editor is open, the narration describes the user's unsent answer instead of the current step.
  useEffect(() => {
    say(narrateUnsentOfferAnswer(answer, draft, (task) => labelIn(answer, identity, task), feedback))
  }, [answer, draft, identity, feedback, say])
  useEffect(() => () => say(undefined), [say])
  const isLaidOut = size !== undefined
  // The button that opened this editor no longer exists, so move the keyboard focus into the editor.
  useEffect(() => {
    if (!isLaidOut || document.activeElement !== document.body) return
    const first = sheet.current?.querySelector<HTMLElement>('li button:enabled')
    first?.focus({ preventScroll: true })
  }, [isLaidOut])

  const focusOn = (selector: string) => sheet.current?.querySelector<HTMLElement>(selector)?.focus()
  const placeTask = (task: string, agent: string) => {
    if (!previewTaskPlacement(answer, draft.places, task, agent).isPossible) return deselectWaitingTask()
    deselectWaitingTask({ places: { ...draft.places, [task]: agent } })
    // Focus the next unplaced task, which saves keyboard users many key presses.
    const next = waiting.find(([name]) => name !== task && draft.places[name] === undefined)?.[0]
    focusOn(next === undefined ? '[data-send]' : taskButtonSelector(next))
  }
  const placeRemaining = () =>
    deselectWaitingTask({ places: placeRemainingTasks(answer, draft.places, frameworkStateOf(world, framework)) })
  const drag = useTaskDrag(dragImage, placeTask)
  const handleEscape = (event: KeyboardEvent) => {
    if (event.key !== 'Escape') return
    event.preventDefault()
    if (draft.held === undefined) closeOfferAnswerEditor()
    else {
      drag.stop()
      focusOn(taskButtonSelector(draft.held))
      deselectWaitingTask()
    }
  }
  const draggedTask = waiting.find(([name]) => name === drag.carried)
  const labelOf = (task: string) => labelIn(answer, identity, task)
  const shared = { answer, draft, labelOf }
  const appearance = { identity, scale }
  const summary = <OfferAnswerSummary {...shared} />
  const sheetProps = { ref: sheet, 'aria-label': `Answer for ${framework}`, onKeyDown: handleEscape }
  if (size && (space.width < MIN_DRAWING_SIZE.width || space.height < MIN_DRAWING_SIZE.height))
    return (
      <section {...sheetProps} className={`${styles.sheet} ${styles.small}`}>
        <TaskPlacementList {...shared} />
        {summary}
      </section>
    )
  return (
    <section {...sheetProps} className={styles.sheet}>
      <div className={styles.ticket}>
        <OfferedAgentDropTargets
          {...shared}
          world={world}
          onPlace={placeTask}
          onScale={(found) => setScale((known) => (areEqualAsJson(known, found) ? known : found))}
        />
        <DraggableWaitingTasks
          {...shared}
          {...appearance}
          zoom={space.zoom}
          drag={drag}
          onPlaceRemaining={placeRemaining}
        />
        {summary}
      </div>
      <div ref={dragImage} className={styles.hand} aria-hidden="true">
        <div style={{ zoom: space.zoom }}>
          {draggedTask && <WaitingTaskCells task={draggedTask[1]} {...appearance} />}
        </div>
      </div>
    </section>
  )
}

const taskButtonSelector = (task: string) => `[data-task="${CSS.escape(task)}"]`

const labelIn = ({ waiting }: OfferAwaitingUser, identity: FrameworkStyle, task: string) =>
  formatMesosTaskLabel(identity, task, waiting.find(([name]) => name === task)?.[1].job)
