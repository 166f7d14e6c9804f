import { useEffect, useState } from 'react'
import type { Brought } from './brought.ts'
import type { Found } from './find.ts'
import { type OpenedText, openText } from './openText.ts'
import type { WordMode, Words } from './tally.ts'
import { TextThreads } from './threads.ts'

/** A text whose words are counted, with the threads that look one up. */
export interface CountedText {
  readonly text: OpenedText
  readonly words: Words
  readonly threads: TextThreads
}

/** How far the counting of a text is. */
export type Counting =
  | { readonly kind: 'working'; readonly share: number }
  | { readonly kind: 'failed'; readonly why: string }
  | ({ readonly kind: 'counted' } & CountedText)

const BEGUN: Counting = { kind: 'working', share: 0 }

/** Counts all words of a text, in threads of their own, for as long as its component is there. */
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
      if (words !== undefined) return setCounting({ kind: 'counted', text, words, threads })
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

/** A word as the text itself has it; undefined while the text is read for it, with how far that is. */
export function useFound({ threads }: CountedText, word: string | undefined, mode: WordMode) {
  const [{ found, share }, setState] = useState<{
    found?: Found & { word: string; mode: WordMode }
    share: number
  }>({
    share: 0,
  })
  useEffect(() => {
    if (word === undefined) return
    threads
      .find(word, mode, (done) => setState((old) => ({ ...old, share: done })))
      .then((result) => result && setState({ found: { ...result, word, mode }, share: 1 }))
      // A file that was moved since: what was found before stays, and the checks say that nothing is known.
      .catch(() => setState({ share: 0 }))
  }, [threads, word, mode])
  return { found: found?.word === word && found?.mode === mode ? found : undefined, share }
}
