import { useEffect, useState } from 'react'
import type { Brought } from './brought.ts'
import type { Found } from './find.ts'
import { type OpenedText, openText } from './openText.ts'
import type { WordMode, Words } from './tally.ts'
import { TextThreads } from './threads.ts'

/** A text with its word counts, and the workers that can search it. */
export interface CountedText {
  readonly text: OpenedText
  readonly words: Words
  readonly workers: TextThreads
}

export type Counting =
  | { readonly kind: 'working'; readonly share: number }
  | { readonly kind: 'failed'; readonly why: string }
  | ({ readonly kind: 'counted' } & CountedText)

const BEGUN: Counting = { kind: 'working', share: 0 }

/** Counts all words of a text in web workers. The workers are terminated when the component unmounts. */
export function useCounting(brought: Brought): Counting {
  const [counting, setCounting] = useState(BEGUN)
  useEffect(() => {
    let isWanted = true
    let threads: TextThreads | undefined
    const count = async (asWhole: boolean): Promise<void> => {
      const text = await openText(brought, asWhole)
      if (!isWanted) return
      threads = new TextThreads(text)
      const words = await threads.count((share) => isWanted && setCounting({ kind: 'working', share }))
      if (!isWanted) return
      if (words !== undefined) return setCounting({ kind: 'counted', text, words, workers: threads })
      threads.end()
      await count(true)
    }
    count(false).catch((error: unknown) => isWanted && setCounting({ kind: 'failed', why: (error as Error).message }))
    return () => {
      isWanted = false
      threads?.end()
    }
  }, [brought])
  return counting
}

/** Searches the text for a word. `found` is undefined during the search, and `share` is the progress from 0 to 1. */
export function useFound({ workers }: CountedText, word: string | undefined, mode: WordMode) {
  const [{ found, share }, setState] = useState<{
    found?: Found & { word: string; mode: WordMode }
    share: number
  }>({
    share: 0,
  })
  useEffect(() => {
    if (word === undefined) return
    workers
      .find(word, mode, (done) => setState((old) => ({ ...old, share: done })))
      .then((result) => result && setState({ found: { ...result, word, mode }, share: 1 }))
      // The file may have been moved since it was counted. The counts stay, and the checks show no verdict.
      .catch(() => setState({ share: 0 }))
  }, [workers, word, mode])
  return { found: found?.word === word && found?.mode === mode ? found : undefined, share }
}
