import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { isSameData } from '../../../engine/record/difference.ts'
import type { FrameworkState, MesosNodeState } from '../../../protocols/mesos/state.ts'
import { useView } from '../../../store/view.ts'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useFigureZoom } from '../../../ui/stage/zoom/figureZoom.ts'
import { type FrameworkStyle, formatMesosTaskLabel, getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import type { OfferAwaitingUser } from '../model/openOffers.ts'
import {
  closeOfferAnswerEditor,
  type OfferAnswerProps,
  placeRemainingTasks,
  previewTaskPlacement,
  releaseHeldTask,
} from './draft.ts'
import { checkPlacementConditions, formatPlacementFeedback } from './goal.ts'
import { narrateOfferDraft } from './narration.ts'
import styles from './OfferAnswerEditor.module.css'
import { OfferAnswerSummary } from './OfferAnswerSummary.tsx'
import { OfferedAgents } from './OfferedAgents.tsx'
import type { ResourceBarScale } from './previewShapes.ts'
import { TaskPlacementList } from './TaskPlacementList.tsx'
import { useTaskDrag } from './useTaskDrag.ts'
import { TaskResourceBars, WaitingTaskTray } from './WaitingTaskTray.tsx'

/** In a smaller space, the tasks are shown as a list and the offer is not drawn. */
const MIN_DRAWING_SIZE = { width: 700, height: 370 } as const

/**
 * Lets the user act as the framework's scheduler, by dragging or clicking tasks onto the offered agents. The editor
 * replaces the cluster figure while it is open.
 */
export function OfferAnswerEditor({ world, answer, draft }: OfferAnswerProps & { world: World<MesosNodeState> }) {
  const { framework, waiting } = answer
  const identity = useMemo(() => getActiveFrameworkStyles(world).get(framework) as FrameworkStyle, [world, framework])
  const zoom = useFigureZoom()
  const sheet = useRef<HTMLElement>(null)
  const size = useElementSize(sheet)
  const dragImage = useRef<HTMLDivElement>(null)
  const [scale, setScale] = useState<ResourceBarScale>({})
  const feedback = formatPlacementFeedback(checkPlacementConditions(world, framework, draft.places))
  const say = useView((view) => view.overrideNarration)
  // The narration describes the draft while the sheet is open.
  useEffect(() => {
    say(narrateOfferDraft(answer, draft, (task) => labelIn(answer, identity, task), feedback))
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
    if (!previewTaskPlacement(answer, draft.places, task, agent).isPossible) return releaseHeldTask()
    releaseHeldTask({ places: { ...draft.places, [task]: agent } })
    // Focus the next unplaced task, which saves keyboard users many key presses.
    const next = waiting.find(([name]) => name !== task && draft.places[name] === undefined)?.[0]
    focusOn(next === undefined ? '[data-send]' : taskButtonSelector(next))
  }
  const placeRemaining = () =>
    releaseHeldTask({ places: placeRemainingTasks(answer, draft.places, world.state(framework) as FrameworkState) })
  const drag = useTaskDrag(dragImage, placeTask)
  const handleEscape = (event: KeyboardEvent) => {
    if (event.key !== 'Escape') return
    event.preventDefault()
    if (draft.held === undefined) closeOfferAnswerEditor()
    else {
      drag.stop()
      focusOn(taskButtonSelector(draft.held))
      releaseHeldTask()
    }
  }
  const draggedTask = waiting.find(([name]) => name === drag.carried)
  const labelOf = (task: string) => labelIn(answer, identity, task)
  const summary = <OfferAnswerSummary answer={answer} draft={draft} labelOf={labelOf} />
  const sheetProps = { ref: sheet, 'aria-label': `Answer for ${framework}`, onKeyDown: handleEscape }
  if (size && (size.width < MIN_DRAWING_SIZE.width * zoom || size.height < MIN_DRAWING_SIZE.height * zoom))
    return (
      <section {...sheetProps} className={`${styles.sheet} ${styles.small}`}>
        <TaskPlacementList answer={answer} draft={draft} labelOf={labelOf} />
        {summary}
      </section>
    )
  return (
    <section {...sheetProps} className={styles.sheet}>
      <div className={styles.ticket}>
        <OfferedAgents
          world={world}
          answer={answer}
          draft={draft}
          zoom={zoom}
          onPlace={placeTask}
          onScale={(found) => setScale((known) => (isSameData(known, found) ? known : found))}
        />
        <WaitingTaskTray
          answer={answer}
          draft={draft}
          identity={identity}
          scale={scale}
          zoom={zoom}
          drag={drag}
          onPlaceRemaining={placeRemaining}
        />
        {summary}
      </div>
      <div ref={dragImage} className={styles.hand} aria-hidden="true">
        {draggedTask && (
          <TaskResourceBars name={draggedTask[0]} task={draggedTask[1]} identity={identity} scale={scale} zoom={zoom} />
        )}
      </div>
    </section>
  )
}

const taskButtonSelector = (task: string) => `[data-task="${CSS.escape(task)}"]`

const labelIn = ({ waiting }: OfferAwaitingUser, identity: FrameworkStyle, task: string) =>
  formatMesosTaskLabel(identity, task, waiting.find(([name]) => name === task)?.[1].job)
