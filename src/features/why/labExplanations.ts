import { use } from 'react'
import type { Glossary } from '../../scene/glossary/terms.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { SharedLabViewsContext } from '../../ui/narration/useNodeChipStyle.ts'
import type { CausalChainEntry } from './causalChain.ts'

/** The lab-specific content of the "Why?" panel. */
export interface LabContentForWhyPanel<State = unknown, Config = unknown> {
  readonly glossary: Glossary
  /**
   * Present if the lab can follow a word of its input through the run, as MapReduce can. `listWords` returns the words
   * that the user can ask about. `traceWord` returns the steps up to `until` that processed a word, latest first.
   */
  readonly wordTracing?: {
    listWords(opened: LoadedRun<State, Config>): readonly string[]
    traceWord(opened: LoadedRun<State, Config>, word: string, until: number): readonly CausalChainEntry[]
  }
}

export function useLabContentForWhyPanel(): LabContentForWhyPanel {
  return { glossary: {}, ...use(SharedLabViewsContext) }
}
