import { create } from 'zustand'
import type { Path } from '../engine/causes/reads.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { Link } from '../scene/why/story.ts'
import { useAsked } from './futures/asked.ts'
import { usePlayer } from './player.ts'
import { useSession } from './session.ts'
import { useView } from './view.ts'

/** What the user asks of a step. */
export interface Question {
  readonly side: 'causes' | 'effects' | 'values' | 'terms'
  readonly step: number
  /** Not of the step itself, but of the one that made this value what it is there. */
  readonly value?: { readonly node: Address; readonly path: Path }
  /** Of the way of a word. */
  readonly word?: string | undefined
}

interface Why {
  /** The last one is shown; the others are the way back. */
  readonly questions: readonly Question[]
  /** The answer on screen: the timeline marks it. */
  readonly links: readonly Link[]
}

const CLOSED: Why = { questions: [], links: [] }

export const useWhy = create<Why>()(() => CLOSED)

export const isAskingWhy = (): boolean => useWhy.getState().questions.length > 0

export const closeWhy = (): void => useWhy.setState(CLOSED)

/** Without more, for the causes of the step on screen. */
export function askWhy(question: Partial<Question> = {}): void {
  const step = useSession.getState().opened?.cursor ?? 0
  useAsked.getState().close()
  useWhy.setState(({ questions }) => ({ questions: [...questions, { side: 'causes', step, ...question }] }))
}

export const askBefore = (): void => useWhy.setState(({ questions }) => ({ questions: questions.slice(0, -1) }))

export const turnTo = (side: Question['side']): void =>
  useWhy.setState(({ questions }) => ({
    questions: questions.map((one) => (one === questions.at(-1) ? { ...one, side } : one)),
  }))

export const toggleWhy = (): void => (isAskingWhy() ? closeWhy() : askWhy({ word: useView.getState().followed }))

let visited: number | undefined

/** Shows a step of the answer, which stays. */
export function visit(step: number): void {
  visited = step
  usePlayer.getState().seek(step)
}

// Who steps on asks the same of the next step.
useSession.subscribe(({ opened }, { opened: before }) => {
  const asked = useWhy.getState().questions.at(-1)
  if (asked === undefined) return
  if (opened === undefined || opened.recording !== before?.recording) return closeWhy()
  if (opened.cursor === before.cursor) return
  if (opened.cursor !== visited) useWhy.setState({ questions: [{ ...asked, step: opened.cursor }] })
  visited = undefined
})

// Both take the rail.
useAsked.subscribe(({ isOpen }) => isOpen && closeWhy())

// So does a question.
useView.subscribe(({ predicting }, before) => {
  if (!predicting || before.predicting) return
  closeWhy()
  useAsked.getState().close()
})
