import { create } from 'zustand'
import type { StatePath } from '../../engine/causes/readTracking.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { closePanel, isPanelOpen, openPanel } from '../../store/panel.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import type { FeatureCommand } from '../featureCommand.ts'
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

export const useWhyStore = create<WhyState>()(() => ({ questions: [], links: [] }))

/** Opens a question in the "Why?" panel. By default, it asks for the causes of the current step. */
export function askWhy(question: Partial<WhyQuestion> = {}): void {
  const step = useSession.getState().opened?.cursor ?? 0
  const earlier = isPanelOpen('Why') ? useWhyStore.getState().questions : []
  useWhyStore.setState({ questions: [...earlier, { tab: 'causes', step, ...question }] })
  openPanel('Why', repeatQuestionAt)
}

export const showPreviousWhyQuestion = (): void =>
  useWhyStore.setState(({ questions }) => ({ questions: questions.slice(0, -1) }))

export const selectWhyTab = (tab: WhyQuestion['tab']): void =>
  useWhyStore.setState(({ questions }) => ({
    questions: questions.map((question) => (question === questions.at(-1) ? { ...question, tab } : question)),
  }))

export const toggleWhyPanel = (): void =>
  isPanelOpen('Why') ? closePanel() : askWhy({ word: useView.getState().followedWord })

let visitedStep: number | undefined

/** Moves to a step of the answer without changing the question. */
export function visitCausalStep(step: number): void {
  visitedStep = step
  usePlayer.getState().seek(step)
}

/** Asks the current question about the step that the user has moved to. */
function repeatQuestionAt(step: number): void {
  const question = useWhyStore.getState().questions.at(-1)
  if (question && step !== visitedStep) useWhyStore.setState({ questions: [{ ...question, step }] })
  visitedStep = undefined
}

export const WHY_COMMANDS: readonly FeatureCommand[] = [
  {
    id: 'why',
    title: 'Why? Show causes, effects and glossary',
    group: 'view',
    keys: ['y'],
    keywords: 'terms explain',
    run: toggleWhyPanel,
    enabled: () => !isEmbedded,
  },
  {
    id: 'close-why',
    title: 'Close “Why?”',
    group: 'actions',
    keys: ['Escape'],
    run: closePanel,
    enabled: () => isPanelOpen('Why'),
  },
]
