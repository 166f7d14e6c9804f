import { use } from 'react'
import type { Glossary } from '../../scene/glossary/terms.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { LaneSourceContext } from '../../ui/narration/useNodeChipStyle.ts'
import type { CausalLink } from './causalChain.ts'

/** The lab-specific content of the "Why?" panel. */
export interface LabExplanations {
  readonly glossary: Glossary
  /**
   * For labs that can trace input data. Lists the words that the user can ask about, and returns the steps that
   * processed a word up to a given step, latest first.
   */
  readonly wordTracing?: {
    listWords(opened: OpenRun): readonly string[]
    traceWord(opened: OpenRun, word: string, until: number): readonly CausalLink[]
  }
}

/** Returns the current lab's explanations. */
export function useLabExplanations(): LabExplanations {
  return { glossary: {}, ...use(LaneSourceContext) }
}
