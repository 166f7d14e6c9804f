import { create } from 'zustand'
import type { StatePath } from '../engine/causes/reads.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { Link } from '../scene/why/story.ts'
import { useAsked } from './futures/asked.ts'
import { usePlayer } from './player.ts'
import { useSession } from './session.ts'
import { useView } from './view.ts'

/** A question that the user asks about a step in the "Why?" panel. */
export interface Question {
  readonly tab: 'causes' | 'effects' | 'values' | 'terms'
  readonly step: number
  /** If set, the question is about the last step up to `step` that wrote this state value. */
  readonly value?: { readonly node: Address; readonly path: StatePath }
  /** If set, the question is about the steps that processed this input word. */
  readonly word?: string | undefined
}

interface Why {
  /** The history of questions. The last question is shown, and the Back button returns to the earlier ones. */
  readonly questions: readonly Question[]
  /** The links of the current answer, which the timeline highlights. */
  readonly links: readonly Link[]
}

const CLOSED: Why = { questions: [], links: [] }

export const useWhy = create<Why>()(() => CLOSED)

export const isAskingWhy = (): boolean => useWhy.getState().questions.length > 0

export const closeWhy = (): void => useWhy.setState(CLOSED)

/** Opens a question in the "Why?" panel. By default, it asks for the causes of the current step. */
export function askWhy(question: Partial<Question> = {}): void {
  const step = useSession.getState().opened?.cursor ?? 0
  useAsked.getState().close()
  useWhy.setState(({ questions }) => ({ questions: [...questions, { tab: 'causes', step, ...question }] }))
}

export const askBefore = (): void => useWhy.setState(({ questions }) => ({ questions: questions.slice(0, -1) }))

export const turnTo = (side: Question['tab']): void =>
  useWhy.setState(({ questions }) => ({
    questions: questions.map((one) => (one === questions.at(-1) ? { ...one, tab: side } : one)),
  }))

export const toggleWhy = (): void => (isAskingWhy() ? closeWhy() : askWhy({ word: useView.getState().followedWord }))

let visited: number | undefined

/** Moves to a step of the answer without changing the question. */
export function visit(step: number): void {
  visited = step
  usePlayer.getState().seek(step)
}

// When the user moves to another step, ask the same question about that step.
useSession.subscribe(({ opened }, { opened: before }) => {
  const asked = useWhy.getState().questions.at(-1)
  if (asked === undefined) return
  if (opened === undefined || opened.recording !== before?.recording) return closeWhy()
  if (opened.cursor === before.cursor) return
  if (opened.cursor !== visited) useWhy.setState({ questions: [{ ...asked, step: opened.cursor }] })
  visited = undefined
})

// The "What if?" panel and the "Why?" panel both replace the sidebar, so only one can be open.
useAsked.subscribe(({ isOpen }) => isOpen && closeWhy())

// Predict mode also replaces the sidebar, so starting it closes both panels.
useView.subscribe(({ predicting }, before) => {
  if (!predicting || before.predicting) return
  closeWhy()
  useAsked.getState().close()
})
