import { create } from 'zustand'
import type { StatePath } from '../../engine/causes/readTracking.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import { useWhatIfStore } from '../what-if/whatIfStore.ts'
import type { CausalLink } from './causalChain.ts'

/** A question that the user asks about a step in the "Why?" panel. */
export interface WhyQuestion {
  readonly tab: 'causes' | 'effects' | 'values' | 'terms'
  readonly step: number
  /** If set, the question is about the last step up to `step` that wrote this state value. */
  readonly value?: { readonly node: Address; readonly path: StatePath }
  /** If set, the question is about the steps that processed this input word. */
  readonly word?: string | undefined
}

interface WhyState {
  /** The history of questions. The last question is shown, and the Back button returns to the earlier ones. */
  readonly questions: readonly WhyQuestion[]
  /** The links of the current answer, which the timeline highlights. */
  readonly links: readonly CausalLink[]
}

const CLOSED: WhyState = { questions: [], links: [] }

export const useWhyStore = create<WhyState>()(() => CLOSED)

export const isWhyPanelOpen = (): boolean => useWhyStore.getState().questions.length > 0

export const closeWhyPanel = (): void => useWhyStore.setState(CLOSED)

/** Opens a question in the "Why?" panel. By default, it asks for the causes of the current step. */
export function askWhy(question: Partial<WhyQuestion> = {}): void {
  const step = useSession.getState().opened?.cursor ?? 0
  useWhatIfStore.getState().close()
  useWhyStore.setState(({ questions }) => ({ questions: [...questions, { tab: 'causes', step, ...question }] }))
}

export const showPreviousWhyQuestion = (): void =>
  useWhyStore.setState(({ questions }) => ({ questions: questions.slice(0, -1) }))

export const selectWhyTab = (tab: WhyQuestion['tab']): void =>
  useWhyStore.setState(({ questions }) => ({
    questions: questions.map((question) => (question === questions.at(-1) ? { ...question, tab } : question)),
  }))

export const toggleWhyPanel = (): void =>
  isWhyPanelOpen() ? closeWhyPanel() : askWhy({ word: useView.getState().followedWord })

let visitedStep: number | undefined

/** Moves to a step of the answer without changing the question. */
export function visitCausalStep(step: number): void {
  visitedStep = step
  usePlayer.getState().seek(step)
}

// When the user moves to another step, ask the same question about that step.
useSession.subscribe(({ opened }, { opened: before }) => {
  const question = useWhyStore.getState().questions.at(-1)
  if (question === undefined) return
  if (opened === undefined || opened.recording !== before?.recording) return closeWhyPanel()
  if (opened.cursor === before.cursor) return
  if (opened.cursor !== visitedStep) useWhyStore.setState({ questions: [{ ...question, step: opened.cursor }] })
  visitedStep = undefined
})

// The "What if?" panel and the "Why?" panel both replace the sidebar, so only one can be open.
useWhatIfStore.subscribe(({ isOpen }) => isOpen && closeWhyPanel())

// Predict mode also replaces the sidebar, so starting it closes both panels.
useView.subscribe(({ predicting }, before) => {
  if (!predicting || before.predicting) return
  closeWhyPanel()
  useWhatIfStore.getState().close()
})
