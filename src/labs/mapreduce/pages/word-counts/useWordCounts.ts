import { useEffect, useState } from 'react'
import { NOT_UTF8_TEXT } from '../../../../loading/decodeText.ts'
import { openTextForCounting, type TextPreparedForCounting } from './counting/openText.ts'
import { WordCountWorkerPool } from './counting/WordCountWorkerPool.ts'
import type { WordSearchResult } from './counting/wordSearch.ts'
import type { WordCountsByMatchingMode, WordMatchingMode } from './counting/wordTables.ts'
import type { WordCountInput } from './inputUrl.ts'

/** A text with its word counts, and the workers that can search it. */
export interface TextWithWordCounts {
  readonly text: TextPreparedForCounting
  readonly words: WordCountsByMatchingMode
  readonly workers: WordCountWorkerPool
}

type WordCountProgress =
  | { readonly kind: 'working'; readonly share: number }
  | { readonly kind: 'failed'; readonly why: string }
  | ({ readonly kind: 'counted' } & TextWithWordCounts)

const INITIAL_PROGRESS: WordCountProgress = { kind: 'working', share: 0 }

/** Counts all words of a text in web workers. The workers are terminated when the component unmounts. */
export function useWordCounts(input: WordCountInput): WordCountProgress {
  const [counting, setCounting] = useState(INITIAL_PROGRESS)
  useEffect(() => {
    let isWanted = true
    let workers: WordCountWorkerPool | undefined
    const count = async (): Promise<void> => {
      const text = await openTextForCounting(input)
      if (!isWanted) return
      workers = new WordCountWorkerPool(text)
      const words = await workers.count((share) => isWanted && setCounting({ kind: 'working', share }))
      if (!isWanted) return
      if (words !== undefined) return setCounting({ kind: 'counted', text, words, workers })
      workers.end()
      throw new Error(`${text.name} ${NOT_UTF8_TEXT}.`)
    }
    count().catch((error: unknown) => isWanted && setCounting({ kind: 'failed', why: (error as Error).message }))
    return () => {
      isWanted = false
      workers?.end()
    }
  }, [input])
  return counting
}

/** Searches the text for a word. `found` is undefined during the search, and `share` is the progress from 0 to 1. */
export function useWordSearch({ workers }: TextWithWordCounts, word: string | undefined, mode: WordMatchingMode) {
  const [{ found, share }, setState] = useState<{
    found?: WordSearchResult & { word: string; mode: WordMatchingMode }
    share: number
  }>({ share: 0 })
  useEffect(() => {
    if (word === undefined) return
    workers
      .find(word, mode, (done) => setState((old) => ({ ...old, share: done })))
      .then((result) => result && setState({ found: { ...result, word, mode }, share: 1 }))
      // The search fails if the file was moved after it was counted. The page then still shows the counts, but cannot
      // verify them against the search result.
      .catch(() => setState({ share: 0 }))
  }, [workers, word, mode])
  return { found: found?.word === word && found?.mode === mode ? found : undefined, share }
}
