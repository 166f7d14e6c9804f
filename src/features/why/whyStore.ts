import { create } from 'zustand'
import type { StatePath } from '../../engine/causes/readTracking.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { closePanel, isPanelOpen, openPanel } from '../../store/panel.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'
import type { FeatureCommand } from '../featureCommand.ts'
import type { CausalChainEntry } from './causalChain.ts'

/** A question that the user asks about a step in the "Why?" panel. */
export interface WhyPanelQuestion {
  readonly tab: 'causes' | 'effects' | 'values' | 'terms'
  readonly step: number
  /** If set, the question is about the last step up to `step` that wrote this state value. */
  readonly value?: { readonly node: Address; readonly path: StatePath }
  /** If set, the question is about the steps that processed this input word. */
  readonly word?: string
}

interface WhyState {
  /** The history of questions. The last question is shown, and the Back button returns to the earlier ones. */
  readonly questions: readonly WhyPanelQuestion[]
  /** The chain of causes or effects that the panel shows. The timeline highlights the same steps. */
  readonly links: readonly CausalChainEntry[]
}

export const useWhyPanelStore = create<WhyState>()(() => ({ questions: [], links: [] }))

/** Opens a question in the "Why?" panel. By default, it asks for the causes of the current step. */
export function openQuestionInWhyPanel(question: Partial<WhyPanelQuestion> = {}): void {
  const step = getRunOfMainSession()?.cursor ?? 0
  const earlier = isPanelOpen('Why') ? useWhyPanelStore.getState().questions : []
  useWhyPanelStore.setState({ questions: [...earlier, { tab: 'causes', step, ...question }] })
  openPanel('Why', repeatQuestionAt)
}

export const goBackInWhyPanel = (): void =>
  useWhyPanelStore.setState(({ questions }) => ({ questions: questions.slice(0, -1) }))

export const selectWhyPanelTab = (tab: WhyPanelQuestion['tab']): void =>
  useWhyPanelStore.setState(({ questions }) => ({
    questions: questions.map((question) => (question === questions.at(-1) ? { ...question, tab } : question)),
  }))

export const toggleWhyPanel = (): void =>
  isPanelOpen('Why') ? closePanel() : openQuestionInWhyPanel({ word: mainView.getState().followedWord })

let visitedStep: number | undefined

/** Moves to a step in the chain of causes or effects. The panel keeps showing the same chain. */
export function goToStepInCausalChain(step: number): void {
  visitedStep = step
  jumpToStep(step)
}

/** Repeats the panel's current question for the step to which the user has moved. */
function repeatQuestionAt(step: number): void {
  const question = useWhyPanelStore.getState().questions.at(-1)
  if (question && step !== visitedStep) useWhyPanelStore.setState({ questions: [{ ...question, step }] })
  visitedStep = undefined
}

export const WHY_PANEL_COMMANDS: readonly FeatureCommand[] = [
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
