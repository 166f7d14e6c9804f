import { use } from 'react'
import type { Glossary } from '../../scene/terms.ts'
import type { Link } from '../../scene/why/story.ts'
import { isEmbedded } from '../../store/embedded.ts'
import type { Opened } from '../../store/opened.ts'
import { LaneSourceContext } from '../useNodeTone.ts'

/** The lab-specific content of the "Why?" panel. */
export interface Explaining {
  readonly glossary: Glossary
  /**
   * For labs that can trace input data. Lists the words that the user can ask about, and returns the steps that
   * processed a word up to a given step, latest first.
   */
  readonly wordTracing?: {
    listWords(opened: Opened): readonly string[]
    traceWord(opened: Opened, word: string, until: number): readonly Link[]
  }
}

/** Returns the current lab's explanations. They are empty in an embed and on pages without a lab. */
export function useExplaining(): Explaining {
  return { glossary: {}, ...(isEmbedded ? undefined : use(LaneSourceContext)) }
}
