import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { isSameData } from '../../../engine/record/difference.ts'
import type { FrameworkState, MesosState } from '../../../protocols/mesos/state.ts'
import { useView } from '../../../store/view.ts'
import { useFigureZoom } from '../../../ui/figureZoom.ts'
import { useElementSize } from '../../../ui/useSize.ts'
import { type Identity, identitiesOf, taskLabel } from '../identity.ts'
import type { OpenAnswer } from '../picture/answers.ts'
import styles from './AnswerSheet.module.css'
import type { Scale } from './agentPictures.ts'
import { changeDraft, type Draft, effectOf, leaveAnswer, placeTheRest } from './draft.ts'
import { checkGoal, formatFeedback } from './goal.ts'
import { OfferedAgents } from './OfferedAgents.tsx'
import { Stub } from './Stub.tsx'
import { sentenceOf } from './sentence.ts'
import { TaskList } from './TaskList.tsx'
import { TaskPicture, TaskTray } from './TaskTray.tsx'
import { useCarry } from './useCarry.ts'

/** In a smaller space, the tasks are shown as a list and the offer is not drawn. */
const LEAST = { width: 700, height: 370 } as const

/**
 * Lets the user act as the framework's scheduler by dragging or clicking tasks onto the offered agents. The sheet
 * replaces the figure, so that nothing covers the choices.
 */
export function AnswerSheet({ world, answer, draft }: { world: World<MesosState>; answer: OpenAnswer; draft: Draft }) {
  const { framework, waiting } = answer
  const identity = useMemo(() => identitiesOf(world).get(framework) as Identity, [world, framework])
  const zoom = useFigureZoom()
  const sheet = useRef<HTMLElement>(null)
  const size = useElementSize(sheet)
  const hand = useRef<HTMLDivElement>(null)
  const [scale, setScale] = useState<Scale>({})
  useSentence(answer, draft, identity, formatFeedback(checkGoal(world, framework, draft.places)))
  const isLaidOut = size !== undefined
  // The button that opened the sheet was unmounted, so move the focus into the sheet.
  useEffect(() => {
    if (!isLaidOut || document.activeElement !== document.body) return
    const first = sheet.current?.querySelector<HTMLElement>('li button:enabled')
    first?.focus({ preventScroll: true })
  }, [isLaidOut])

  const focusOn = (goal: string) => sheet.current?.querySelector<HTMLElement>(goal)?.focus()
  const put = (task: string, agent: string) => {
    if (!effectOf(answer, draft.places, task, agent).isPossible) {
      changeDraft({ held: undefined, over: undefined })
      return
    }
    changeDraft({ places: { ...draft.places, [task]: agent }, held: undefined, over: undefined })
    // Focus the next unplaced task, which saves keyboard users many key presses.
    const next = waiting.find(([name]) => name !== task && draft.places[name] === undefined)?.[0]
    const goal = next === undefined ? '[data-send]' : buttonOf(next)
    focusOn(goal)
  }
  const carry = useCarry(hand, put)
  const leave = (event: KeyboardEvent) => {
    if (event.key !== 'Escape') return
    event.preventDefault()
    if (draft.held === undefined) leaveAnswer()
    else {
      carry.stop()
      focusOn(buttonOf(draft.held))
      changeDraft({ held: undefined, over: undefined })
    }
  }
  const carried = waiting.find(([name]) => name === carry.carried)
  const stub = <Stub answer={answer} draft={draft} labelOf={(task) => labelIn(answer, identity, task)} />
  if (size !== undefined && (size.width < LEAST.width * zoom || size.height < LEAST.height * zoom))
    return (
      <section
        ref={sheet}
        className={`${styles.sheet} ${styles.small}`}
        aria-label={`Answer for ${framework}`}
        onKeyDown={leave}
      >
        <TaskList answer={answer} draft={draft} labelOf={(task) => labelIn(answer, identity, task)} />
        {stub}
      </section>
    )
  return (
    <section ref={sheet} className={styles.sheet} aria-label={`Answer for ${framework}`} onKeyDown={leave}>
      <div className={styles.ticket}>
        <OfferedAgents
          world={world}
          answer={answer}
          draft={draft}
          zoom={zoom}
          onPlace={put}
          onScale={(found) => setScale((known) => (isSameData(known, found) ? known : found))}
        />
        <TaskTray
          answer={answer}
          draft={draft}
          identity={identity}
          scale={scale}
          zoom={zoom}
          drag={carry}
          onPlaceRemaining={() => {
            const state = world.state(framework) as FrameworkState
            changeDraft({
              places: placeTheRest(answer, draft.places, state),
              held: undefined,
              over: undefined,
            })
          }}
        />
        {stub}
      </div>
      <div ref={hand} className={styles.hand} aria-hidden="true">
        {carried && <TaskPicture name={carried[0]} task={carried[1]} identity={identity} scale={scale} zoom={zoom} />}
      </div>
    </section>
  )
}

const buttonOf = (task: string) => `[data-task="${CSS.escape(task)}"]`

const labelIn = ({ waiting }: OpenAnswer, identity: Identity, task: string) =>
  taskLabel(identity, task, waiting.find(([name]) => name === task)?.[1].job)

/** Makes the narration describe the draft while the sheet is open. */
function useSentence(answer: OpenAnswer, draft: Draft, identity: Identity, feedback: string | undefined): void {
  const say = useView((view) => view.overrideNarration)
  useEffect(() => {
    say(sentenceOf(answer, draft, (task) => labelIn(answer, identity, task), feedback))
  }, [answer, draft, identity, feedback, say])
  useEffect(() => () => say(undefined), [say])
}
